package dev.torc.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import dev.torc.server.admin.PrometheusText.Family;
import dev.torc.server.admin.PrometheusText.Sample;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@SuppressWarnings("NullAway.Init")
class AdminServerTest {
    private RunningServer server;
    private AdminServer admin;
    private boolean ready = true;

    @BeforeEach
    void start() throws IOException {
        server = new RunningServer();
        admin = new AdminServer(
                "127.0.0.1", 0, server.server().state(), () -> ready, LoggerFactory.getLogger(AdminServerTest.class));
        use();
    }

    private void use() throws IOException {
        try (TestClient client = server.connect()) {
            assertThat(client.ask("SET k v")).isEqualTo("+OK");
            assertThat(client.ask("SET k v")).isEqualTo("+OK");
            assertThat(client.ask("CONFIG GET nothing-of-this-name")).isEqualTo("*0");
        }
    }

    @AfterEach
    void stop() {
        admin.close();
        server.close();
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + admin.port() + path);
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
        }
    }

    private static String thirtyKeys(String prefix) {
        return IntStream.range(0, 30).mapToObj(i -> " " + prefix + i).collect(Collectors.joining());
    }

    @Test
    void prefixLabelsAreBoundedAndOmitIdentifiers() throws Exception {
        try (TestClient client = server.connect()) {
            for (int i = 0; i < 60; i++) {
                client.ask("MGET" + thirtyKeys("app" + (char) ('a' + i / 10) + (char) ('a' + i % 10) + ":page:"));
            }
            client.ask("SET user:alice:cart x");
            for (int i = 0; i < 10; i++) {
                client.ask("MGET user:alice:cart" + thirtyKeys("user:bob:"));
            }
        }

        String text = get("/metrics").body();

        assertThat(text)
                .contains("torc_prefix_hits_total{db=\"db0\",prefix=\"user:*\"} 10\n")
                .contains("torc_prefix_keys{db=\"db0\",prefix=\"user:*\"} 1\n")
                .doesNotContain("alice");
        List<PrometheusText.Sample> misses = Objects.requireNonNull(
                        PrometheusText.parse(text).get("torc_prefix_misses_total"))
                .samples();
        assertThat(misses).hasSize(PrefixMetrics.MAX_LABELS + 1);
        assertThat(misses.stream().mapToDouble(PrometheusText.Sample::value).sum())
                .isEqualTo(70 * 30);
    }

    @Test
    void aSharedNameHasALabelButABusyTokenDoesNot() throws Exception {
        try (TestClient client = server.connect()) {
            client.ask("MSET" + thirtyKeys("oauth2client:alice:").replaceAll("(\\S+)", "$1 x"));
            client.ask("MSET kalomira:cart x kalomira:user x");
            client.ask("MGET" + " kalomira:cart".repeat(1_000));
        }

        assertThat(get("/metrics").body().lines().filter(line -> line.startsWith("torc_prefix_keys")))
                .containsExactlyInAnyOrder(
                        "torc_prefix_keys{db=\"db0\",prefix=\"oauth2client:*\"} 30",
                        "torc_prefix_keys{db=\"db0\",prefix=\"*\"} 3");
    }

    @Test
    void metricsAreStrictPrometheusTextUnderRedisExportersNames() throws Exception {
        HttpResponse<String> response = get("/metrics");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("text/plain; version=0.0.4; charset=utf-8");
        assertThat(response.body()).endsWith("\n");
        Map<String, Family> families = PrometheusText.parse(response.body());
        assertThat(type(families, "redis_up")).isEqualTo("gauge");
        assertThat(type(families, "redis_memory_used_bytes")).isEqualTo("gauge");
        assertThat(type(families, "redis_connected_clients")).isEqualTo("gauge");
        assertThat(type(families, "redis_keyspace_hits_total")).isEqualTo("counter");
        assertThat(type(families, "redis_db_keys")).isEqualTo("gauge");
        assertThat(type(families, "redis_commands_total")).isEqualTo("counter");
        assertThat(type(families, "redis_latency_percentiles_usec")).isEqualTo("summary");
        assertThat(type(families, "torc_network_memory_bytes")).isEqualTo("gauge");
    }

    @Test
    void objectivesShowWhatIsLeftOfTheirBudgets() throws Exception {
        assertThat(get("/metrics").body()).doesNotContain("torc_objective");
        try (TestClient client = server.connect()) {
            client.ask("config set objectives \"hit-ratio 50 availability 99 p99 999999\"");
            client.ask("get k");
            client.ask("get k");
            client.ask("get k");
            client.ask("get missing");
            assertThat(client.info("objective_hit_ratio")).isEqualTo("target=50.000,events=4,bad=1,budget_left=50.00");
        }
        assertThat(get("/metrics").body())
                .contains("torc_objective_target_ratio{objective=\"p99\"} 0.99\n")
                .contains("torc_objective_bad_events_total{objective=\"hit-ratio\"} 1\n")
                .contains("torc_error_budget_left_ratio{objective=\"availability\"} 1\n");
    }

    @Test
    void theCurveOfHitsIsInInfoAndMetricsUntilItsSettingEndsIt() throws Exception {
        assertThat(get("/metrics").body()).doesNotContain("torc_curve_hit_ratio");
        try (TestClient client = server.connect()) {
            assertThat(client.ask("info curve")).contains("curve_status:few_reads");
            client.ask("config resetstat");
            client.ask("set private v tags 1 t");
            client.ask("invalidate tag t");
            client.ask("eval \"for i = 1, 300 do redis.call('mget', 'k', 'k', 'k', 'private') end\" 0");
            assertThat(client.ask("info curve"))
                    .contains("curve_status:ok", "curve_hit_ratio_at_400:0.7500", "curve_misses_evicted:0")
                    .containsPattern("curve_misses_invalidated:[23][0-9][0-9]")
                    .doesNotContain("private");
            assertThat(get("/metrics").body())
                    .containsPattern("torc_curve_hit_ratio.memory_percent=.200.. 0.7[45]")
                    .contains("torc_curve_miss_ratio{cause=\"expired\"} 0\n");

            client.ask("config set hit-curve no");
            assertThat(client.ask("info curve")).contains("curve_status:off", "curve_sample_memory:0");
        }
    }

    @Test
    void aFailedSaveIsAMetricToo(@TempDir Path directory) throws Exception {
        Files.createDirectories(directory.resolve("dump.rdb/taken"));
        try (TestClient client = server.connect()) {
            client.ask("config set dir " + directory + " dbfilename dump.rdb");
            assertThat(client.ask("save")).startsWith("-");
            client.ask("bgsave");
            await().untilAsserted(() ->
                    assertThat(client.info("rdb_last_bgsave_status")).isEqualTo("err"));
        }
        HttpResponse<String> response = get("/metrics");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).contains("\nredis_rdb_last_bgsave_status 0\n");
    }

    private static String type(Map<String, Family> families, String name) {
        return family(families, name).type();
    }

    private static Family family(Map<String, Family> families, String name) {
        return Objects.requireNonNull(families.get(name), name);
    }

    /** Equal buckets can be added up over commands and servers, and used for rates. */
    @Test
    void latenciesOfEveryCommandAreInTheSameBuckets() throws Exception {
        List<String> all = new ArrayList<>();
        for (Sample sample : family(PrometheusText.parse(get("/metrics").body()), "redis_commands_latencies_usec")
                .samples()) {
            if (sample.name().endsWith("_bucket")) {
                all.add(sample.labels().get("cmd") + " " + sample.labels().get("le"));
            } else if (sample.name().endsWith("_count")) {
                assertThat(sample.value())
                        .as(sample.toString())
                        .isEqualTo(sample.labels().containsValue("set") ? 2 : 1);
            }
        }
        List<String> expected = new ArrayList<>();
        for (String command : List.of("set", "config|get")) {
            for (long limitUs = 1; limitUs <= 16; limitUs *= 2) {
                expected.add(command + " " + limitUs);
            }
            expected.add(command + " 33");
            expected.add(command + " +Inf");
        }
        assertThat(all).containsAll(expected).hasSize(2 * 22);
    }

    @Test
    void healthTellsALiveServerFromAReadyOne() throws Exception {
        assertThat(get("/health/live").statusCode()).isEqualTo(200);
        assertThat(get("/health/ready").statusCode()).isEqualTo(200);
        ready = false;
        assertThat(get("/health/live").statusCode()).isEqualTo(200);
        assertThat(get("/health/ready").statusCode()).isEqualTo(503);
    }

    @Test
    void healthPathsAnswerHaproxysDefaultMethod() throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + admin.port() + "/health/ready");
        HttpRequest options = HttpRequest.newBuilder(uri)
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(http.send(options, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(200);
            ready = false;
            assertThat(http.send(options, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(503);
        }
    }

    @Test
    void otherPagesAreNotFound() throws Exception {
        assertThat(get("/").statusCode()).isEqualTo(404);
        assertThat(get("/metrics/more").statusCode()).isEqualTo(404);
    }
}
