package dev.torc.console;

import static dev.torc.console.RunningConsole.map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the API says of the servers themselves. */
@Large
@SuppressWarnings("NullAway.Init")
class ClusterStateTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private RunningConsole console;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        console = new RunningConsole(directory, false);
    }

    @AfterEach
    void stop() {
        console.close();
    }

    private Map<?, ?> server(String parameters) throws Exception {
        return (Map<?, ?>) ((List<?>) console.get("/v1/cluster" + parameters).get("shards")).getFirst();
    }

    @Test
    void aServerIsOneShardWithItsFigures() throws Exception {
        console.ask("SET", "k", "v");
        Map<?, ?> server = server("");
        assertThat(server.get("slotCount")).isEqualTo(16_384L);
        assertThat(server.get("history")).isNull();
        await().atMost(PATIENCE).untilAsserted(() -> {
            console.ask("GET", "k");
            console.ask("STRLEN", "missing"); // a miss too, and its reply is no null
            Map<?, ?> load = (Map<?, ?>) server("").get("load");
            assertThat(load.get("keys")).isEqualTo(1L);
            assertThat(load.get("hitRatio")).isEqualTo(0.5);
            assertThat(((Number) load.get("operationsPerSecond")).doubleValue()).isPositive();
            assertThat(load.get("p99Micros")).isNotNull();
        });
        List<?> history = (List<?>) server("?since=0").get("history");
        Map<?, ?> last = (Map<?, ?>) history.getLast();
        assertThat(history).hasSizeGreaterThan(1);
        assertThat((List<?>) server("?since=" + last.get("at")).get("history")).hasSizeLessThan(history.size());
    }

    @Test
    void theNodesAreWatchedBeforeAPageIsOpenAndAClosedConnectionIsNoEvent() throws Exception {
        console.handler.watchFromNow();
        await().atMost(PATIENCE)
                .until(() -> console.ask("INFO", "commandstats").matches("(?s).*histogram:calls=[2-9].*"));
        console.ask("CLIENT", "KILL", "TYPE", "normal");
        int before = ((List<?>) console.get("/v1/history").get("points")).size();
        await().atMost(PATIENCE)
                .until(() -> ((List<?>) console.get("/v1/history").get("points")).size() > before);
        assertThat((List<?>) console.get("/v1/history").get("events")).isEmpty();
        assertThat(console.send("GET", "/v1/history?minutes=61", "").body()).contains("expected: 1 to 60");
        assertThat(console.send("GET", "/v1/history?shard=none", "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void theSessionNamesTheCommandsThatAUserMayRunAndRunsNone() throws Exception {
        console.ask("SET", "k", "v");
        assertThat(commands("~* +@all", "k")).contains("SET", "XADD", "UNLINK", "INVALIDATE", "MULTI");
        assertThat(commands("~* +@all -@write +hset", "")).contains("HSET").doesNotContain("SET", "UNLINK");
        assertThat(commands("%R~* +@all", "")).contains("SCAN").doesNotContain("SET", "UNLINK");
        assertThat(commands("~shop:* +@all", "")).contains("SET", "INVALIDATE MATCH");
        assertThat(commands("~shop:* +@all -@dangerous", ""))
                .contains("INVALIDATE")
                .doesNotContain("INVALIDATE MATCH");
        assertThat(commands("%R~* ~shop:* +@all", "shop:1")).contains("SET");
        assertThat(commands("%R~* ~shop:* +@all", "k")).doesNotContain("SET");
        assertThat(commands("~* +@read +@write", "k")).contains("SET").doesNotContain("MULTI");
        assertThat(commands("~* +@read", "")).containsExactly("TYPE", "SCAN");
        assertThat(console.ask("GET", "k")).isEqualTo("v");
        assertThat(console.ask("DBSIZE")).isEqualTo("1");
    }

    private List<String> commands(String rules, String key) throws Exception {
        console.setUser("ann", rules);
        Map<?, ?> session =
                map(console.as(RunningConsole.basic("ann", "secret"), "GET", "/v1/session?commands=" + key, ""));
        return ((List<?>) session.get("commands")).stream().map(String::valueOf).toList();
    }

    @Test
    void aMemoryWarningNamesKeysOnlyToUsersOfAllKeys() throws Exception {
        console.ask("CONFIG", "SET", "maxmemory", "4mb", "maxmemory-policy", "volatile-cache");
        for (int i = 0; i < 50; i++) {
            console.ask("LPUSH", "queue:mail", "j".repeat(50_000));
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(String.valueOf(server("").get("memoryWarning")))
                        .contains("state_high", "queue:mail"));

        console.setUser("ann", "~shop:* +@all");
        assertThat(console.as(RunningConsole.basic("ann", "secret"), "GET", "/v1/cluster", "")
                        .body())
                .contains("state_high")
                .doesNotContain("queue:mail");
    }

    @Test
    void objectivesComeWithTheirErrorBudget() throws Exception {
        console.ask("CONFIG", "SET", "objectives", "hit-ratio 50");
        console.ask("SET", "k", "v");
        for (String key : List.of("k", "k", "k", "missing")) {
            console.ask("STRLEN", key);
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(console.get("/v1/cluster").get("objectives"))
                        .isEqualTo(List.of(Map.of(
                                "name", "hit-ratio", "target", 0.5, "events", 4L, "bad", 1L, "budgetLeft", 0.5))));
    }

    @Test
    void slowRequestsAndClientsOfAllNodesAreListed() throws Exception {
        console.ask("CONFIG", "SET", "slowlog-log-slower-than", "0");
        console.ask("SET", "slow", "<b>");
        Map<?, ?> activity = console.get("/v1/activity");
        assertThat((List<?>) activity.get("problems")).isEmpty();
        assertThat(activity.get("slow").toString()).contains("SET, slow, <b>");
        assertThat((List<?>) activity.get("clients")).isNotEmpty();
    }

    @Test
    void aServerThatIsGoneIsSaidToBe() throws Exception {
        server("");
        console.stopServer();
        HttpResponse<String> reply = console.send("GET", "/v1/cluster", "");
        assertThat(reply.statusCode()).as("nobody can confirm the login").isEqualTo(502);
        assertThat(reply.body()).contains("127.0.0.1:" + console.node.port());
    }

    @Test
    void allKeysAreBackedUp() throws Exception {
        console.ask("SET", "k", "v");
        Map<?, ?> preview = map(console.json("POST", "/v1/actions", "{\"action\": \"backup\", \"preview\": true}"));
        assertThat(preview.get("lines").toString()).contains("backups");
        Map<?, ?> done = map(console.json("POST", "/v1/actions", "{\"action\": \"backup\"}"));
        assertThat(done.get("lines").toString()).contains("1 key,");
    }

    @Test
    void actionsThatCannotBeSayWhy() throws Exception {
        assertThat(console.json("POST", "/v1/actions", "{\"action\": \"rebalance\"}")
                        .body())
                .contains("have no managers");
        assertThat(console.json("POST", "/v1/actions", "{\"action\": \"explode\"}")
                        .body())
                .contains("expected: rebalance");
    }

    @Test
    void activityCountsClientsAsTheOverviewDoes() throws Exception {
        server("");
        await().atMost(PATIENCE).untilAsserted(() -> {
            Map<?, ?> activity = console.get("/v1/activity");
            List<?> points = (List<?>) console.get("/v1/history?minutes=1").get("points");
            assertThat(points).isNotEmpty();
            assertThat(activity.get("primaryConnections"))
                    .isNotEqualTo(0L)
                    .isEqualTo(((Map<?, ?>) points.getLast()).get("clients"));
            assertThat(activity.get("replicaConnections")).isEqualTo(0L);
        });
    }
}
