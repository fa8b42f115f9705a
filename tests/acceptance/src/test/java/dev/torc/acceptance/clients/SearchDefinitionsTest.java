package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.acceptance.TestedTorc;
import dev.torc.acceptance.ssd.SsdValues;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.server.RunningServer;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Indexes are defined once, and are there again wherever the data is. {@code MatrixTest} has the tools. */
@Large
class SearchDefinitionsTest {
    private static final String CREATE = "FT.CREATE idx PREFIX 1 doc: SCHEMA n NUMERIC";
    private static final String PATIENT = "search-timeout 0";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path home;

    private static RespConnection connect(int port) throws IOException {
        return new RespConnection("127.0.0.1", port, (int) PATIENCE.toMillis());
    }

    private static RespReply ask(int port, String command) throws IOException {
        try (RespConnection client = connect(port)) {
            return client.call(command.split(" "));
        }
    }

    private static String documents(int port) throws IOException {
        RespReply info = ask(port, "FT.INFO idx");
        return info.isError() ? info.text() : info.items().get(9).text();
    }

    private static void write(int port, IntStream numbers) throws IOException {
        try (RespConnection client = connect(port)) {
            assertThat(client.callAll(numbers.mapToObj(i -> List.of("HSET", "doc:" + i, "n", Integer.toString(i)))
                            .toList()))
                    .noneMatch(RespReply::isError);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonly no", "appendonly yes"})
    void anIndexOutlivesReloadsAndRestartsUntilItIsFlushed(String journal) throws IOException {
        try (RunningServer server = TestedTorc.inThisJvm(home, journal, PATIENT, "enable-debug-command yes")) {
            write(server.port(), IntStream.range(0, 300));
            assertThat(ask(server.port(), CREATE).text()).isEqualTo("OK");
            assertThat(ask(server.port(), "DEBUG RELOAD").text()).isEqualTo("OK");
            assertThat(documents(server.port())).isEqualTo("300");
            write(server.port(), IntStream.range(300, 400));
            assertThat(ask(server.port(), "SAVE").text()).isEqualTo("OK");
        }
        try (RunningServer server = TestedTorc.inThisJvm(home, journal, PATIENT)) {
            assertThat(documents(server.port())).isEqualTo("400");
            ask(server.port(), "FLUSHALL");
            assertThat(ask(server.port(), "SAVE").text()).isEqualTo("OK");
        }
        try (RunningServer server = TestedTorc.inThisJvm(home, journal, PATIENT)) {
            assertThat(documents(server.port())).contains("no such index");
        }
    }

    @Test
    void aReplicaHasThePrimarysIndexesInPlaceOfItsOwn(@TempDir Path other) throws IOException {
        try (RunningServer primary = TestedTorc.inThisJvm(home, PATIENT);
                RunningServer replica = TestedTorc.inThisJvm(other, PATIENT)) {
            ask(primary.port(), CREATE);
            write(primary.port(), IntStream.range(0, 300));
            ask(replica.port(), "FT.CREATE own SCHEMA t TAG");

            ask(replica.port(), "REPLICAOF 127.0.0.1 " + primary.port());

            await().atMost(PATIENCE).until(() -> documents(replica.port()).equals("300"));
            assertThat(ask(replica.port(), "FT._LIST").items())
                    .extracting(RespReply::text)
                    .containsExactly("idx");
            assertThat(ask(replica.port(), "FT.DROPINDEX idx").text()).startsWith("READONLY");
            assertThat(ask(primary.port(), "FT.DROPINDEX idx DD").text()).isEqualTo("OK");
            await().atMost(PATIENCE).until(() -> documents(replica.port()).contains("no such index"));
            assertThat(ask(replica.port(), "DBSIZE").text()).isEqualTo("0");
        }
    }

    @Test
    void ddDeletesTheDocumentsOnTheSsdAndNoStrings() throws IOException {
        String ssd = "ssd-dir " + Files.createDirectory(home.resolve("ssd"));
        try (RunningServer server = TestedTorc.inThisJvm(home, ssd, "ssd-size 64mb", "maxmemory-policy allkeys-lru");
                RespConnection client = connect(server.port())) {
            for (int i = 0; i < 20; i++) {
                client.expect("JSON.SET", "doc:" + i, "$", "{\"n\":1,\"text\":\"" + SsdValues.value(i) + "\"}");
                client.expect("SET", "doc:string:" + i, SsdValues.value(i));
            }
            client.expect("FT.CREATE idx ON JSON PREFIX 1 doc: SCHEMA $.n AS n NUMERIC".split(" "));
            client.expect("CLIENT", "PAUSE", "600000", "WRITE"); // a server that is short of memory then evicts nothing
            client.expect("CONFIG", "SET", "maxmemory", "1");
            SsdValues.await("all values on the SSD", () -> SsdValues.figure(client, "ssd_keys") == 40);
            client.expect("CONFIG", "SET", "maxmemory", "0");
            client.expect("CLIENT", "UNPAUSE");

            client.expect("FT.DROPINDEX", "idx", "DD");

            assertThat(client.expect("KEYS", "*").items())
                    .hasSize(20)
                    .allMatch(key -> key.text().startsWith("doc:string:"));
            assertThat(SsdValues.figure(client, "ssd_keys")).isEqualTo(20);
        }
    }

    private static int shardOf(int document) {
        return Slots.of(("doc:" + document).getBytes(StandardCharsets.ISO_8859_1)) / (Slots.COUNT / 2);
    }

    @Test
    void ddDeletesOnAllShardsWhatTheUserMayWrite() throws IOException {
        int documents = 30_000; // more than one part for each shard
        try (ThreeNodes cluster = new ThreeNodes(PATIENT);
                RespConnection ann = connect(cluster.port(0))) {
            write(cluster.port(0), IntStream.range(0, documents).filter(i -> shardOf(i) == 0));
            write(cluster.port(1), IntStream.range(0, documents).filter(i -> shardOf(i) == 1));
            assertThat(ask(cluster.port(1), CREATE).text()).isEqualTo("OK");
            ann.expect("ACL", "SETUSER", "ann", "on", "nopass", "+@all", "~doc:", "~doc:*[1-9]");
            ann.expect("AUTH", "ann", "x");

            assertThat(ann.call("FT.DROPINDEX", "idx", "DD").text()).isEqualTo("OK");

            assertThat(cluster.keys(0) + cluster.keys(1)).isEqualTo(documents / 10);
            assertThat(ask(cluster.port(1), "FT._LIST").items()).isEmpty();
            await().atMost(PATIENCE).until(() -> cluster.keys(2) == cluster.keys(1));
        }
    }

    @Test
    void aServerLoadsSearchAndStartsItsThreadsWithTheFirstIndex() throws Exception {
        Path log = home.resolve("classes.log");
        int port = FreePort.find();
        // This log names a class when it is initialised, also if the start-up cache has loaded it.
        List<String> command = new ArrayList<>(TestedTorc.command(List.of("-Xmx128m", "-Xlog:class+init:file=" + log)));
        command.addAll(List.of("server", "--bind", "127.0.0.1", "--port", Integer.toString(port)));
        command.addAll(List.of("--admin-port", "0", "--dir", home.toString(), "--search-timeout", "0"));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("TORC_REHEARSAL", "no");
        Process server = builder.redirectErrorStream(true)
                .redirectOutput(home.resolve("server.log").toFile())
                .start();
        try {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> !ask(port, "HSET doc:1 n 1").isError());
            for (String each : List.of("INFO everything", "COMMAND DOCS", "MODULE LIST", "SAVE", "FLUSHALL")) {
                assertThat(ask(port, each).isError()).as(each).isFalse();
            }
            assertThat(ask(port, "FT._LIST").items()).isEmpty();
            assertThat(Files.readString(log))
                    .doesNotContainPattern("dev.torc.search|org.roaringbitmap|org.apache.lucene|search.SearchState");

            ask(port, CREATE);
            assertThat(documents(port)).isEqualTo("0");
            // Only SearchState has the pools of threads.
            assertThat(Files.readString(log)).contains("dev/torc/search/", "search/SearchState");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }
}
