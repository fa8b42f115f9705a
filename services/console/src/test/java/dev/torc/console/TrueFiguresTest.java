package dev.torc.console;

import static dev.torc.console.RunningConsole.basic;
import static dev.torc.console.RunningConsole.map;
import static dev.torc.nodes.LocalServers.ask;
import static dev.torc.nodes.NodeClient.words;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.Large;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API's figures are those of the applications: complete, and not changed by looking at them. */
@Large
class TrueFiguresTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String FILL = """
            for i = 1, 3000 do
              local text = string.rep('x', 50) .. i
              redis.call('HSET', 'hash', i, text) redis.call('RPUSH', 'list', text) redis.call('SADD', 'set', text)
              redis.call('ZADD', 'zset', i, text) redis.call('XADD', 'stream', '*', 'f', text)
            end return 'done'""";

    private final Path directory;
    private final LocalServers servers;
    private final Node primary;
    private final RunningConsole console;

    TrueFiguresTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        servers = new LocalServers(directory, RunningServer.replicating(ReplicationNode::new));
        primary = servers.start("latency-tracking no", "maxmemory-policy allkeys-lfu", "lfu-log-factor 0");
        console = new RunningConsole(directory, primary);
    }

    @AfterEach
    void stop() {
        console.close();
        servers.close();
    }

    private Node replica() throws IOException {
        Node replica = servers.start("replicaof 127.0.0.1 " + primary.port());
        await().atMost(PATIENCE).until(() -> ask(replica, "INFO", "replication").contains("link_status:up"));
        return replica;
    }

    private static void read(Node node, String key) throws IOException {
        try (NodeClient client = LocalServers.ACCESS.connect(node)) {
            client.askAll(Collections.nCopies(2_000, words("GET", key)));
        }
    }

    private Map<?, ?> shard() throws Exception {
        return (Map<?, ?>) ((List<?>) console.get("/v1/cluster").get("shards")).getFirst();
    }

    private static double operations(Object figures) {
        return ((Number) ((Map<?, ?>) figures).get("operationsPerSecond")).doubleValue();
    }

    private List<String> traces() throws IOException {
        List<String> traces = new ArrayList<>(console.ask("INFO", "stats", "curve")
                .lines()
                .filter(line -> line.matches("(keyspace|curve)_(hits|misses|reads):.*"))
                .toList());
        try (NodeClient client = LocalServers.ACCESS.connect(primary)) {
            traces.add("hot keys: " + client.call("TORC", "HOTKEYS").items().size());
            client.call("CLIENT", "NO-TOUCH", "ON");
            traces.add("uses: " + client.call("OBJECT", "FREQ", "page").text());
        }
        return traces;
    }

    @Test
    void lookingLeavesNoTraceEvenForAUserWhoMayOnlyRead() throws Exception {
        console.ask("CONFIG", "SET", "lfu-decay-time", "0");
        console.ask("SET", "page", "text ".repeat(100));
        console.setUser("reader", "%R~* +@read");
        List<String> before = traces();

        console.get("/v1/compression");
        map(console.json("POST", "/v1/command", "{\"command\": [\"STRLEN\", \"page\"], \"noTouch\": true}"));
        for (int i = 0; i < 20; i++) {
            for (String path : List.of("/v1/keys", "/v1/prefixes", "/v1/keys/page", "/v1/keys/page?raw")) {
                assertThat(console.send("GET", path, "").statusCode()).isEqualTo(200);
                assertThat(console.as(basic("reader", "secret"), "GET", path, "")
                                .statusCode())
                        .isEqualTo(200);
            }
        }
        assertThat(traces()).isEqualTo(before);
        assertThat(console.as(basic("reader", "secret"), "DELETE", "/v1/keys/page", "")
                        .statusCode())
                .as("the reader's connection has kept none of the console's permissions")
                .isEqualTo(403);

        map(console.json("POST", "/v1/command", "{\"command\": [\"GET\", \"page\"]}"));
        console.get("/v1/keys/page");
        assertThat(traces()).as("a typed command counts").contains("keyspace_hits:1");
    }

    @Test
    void throughputNeedsNoLatencyTracking() throws Exception {
        await().atMost(PATIENCE).untilAsserted(() -> {
            read(primary, "k");
            assertThat(operations(shard().get("load"))).isGreaterThan(500);
        });
    }

    @Test
    void readsAtAReplicaCount() throws Exception {
        console.ask("SET", "hot", "v");
        Node replica = replica();
        await().atMost(PATIENCE).untilAsserted(() -> {
            read(replica, "hot");
            Map<?, ?> shard = shard();
            assertThat(operations(shard.get("load"))).isGreaterThan(500);
            assertThat(shard.get("load").toString()).contains("hitRatio=1", "keys=1,");
            assertThat(String.valueOf(shard.get("busiestKey"))).contains("key=hot");
            assertThat(operations(((List<?>) console.get("/v1/history").get("points")).getLast()))
                    .isGreaterThan(500);
            assertThat(console.get("/v1/prefixes").toString()).containsPattern("hits=[1-9]");
            assertThat(console.get("/v1/activity").get("hotKeys").toString()).contains("key=hot", replica.address());
        });
    }

    @Test
    void collectionsAreBigKeysAfterAScriptAFailoverAndARestart() throws Exception {
        Node following = replica();
        console.ask("CONFIG", "SET", "appendonly", "yes");
        console.ask("EVAL", FILL, "0");
        awaitBigKeys(primary);

        for (Node replica : List.of(following, replica())) {
            await().atMost(PATIENCE).until(() -> ask(replica, "DBSIZE").equals("5"));
            ask(replica, "REPLICAOF", "NO", "ONE");
            awaitBigKeys(replica);
        }

        servers.close();
        try (LocalServers again = new LocalServers(directory)) {
            awaitBigKeys(again.start("appendonly yes"));
        }
    }

    private void awaitBigKeys(Node node) throws IOException {
        try (RunningConsole other = new RunningConsole(directory, node)) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    other.get("/v1/activity").get("bigKeys").toString())
                            .contains("key=hash,", "key=list,", "key=set,", "key=zset,", "key=stream,"));
        }
    }

    @Test
    void theFilterFindsAClientBeyondTheFirst200() throws Exception {
        List<NodeClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 250; i++) {
                clients.add(LocalServers.ACCESS.connect(primary));
                clients.getLast().call("CLIENT", "SETNAME", "worker-" + i + ".");
            }
            String first = console.get("/v1/activity").get("clients").toString();
            int unlisted = 0;
            while (first.contains("worker-" + unlisted + ".")) {
                unlisted++;
            }
            assertThat((List<?>) console.get("/v1/activity?filter=worker-" + unlisted + ".")
                            .get("clients"))
                    .hasSize(1);
        } finally {
            clients.forEach(NodeClient::close);
        }
    }

    @Test
    void theFilterFindsTextInBinaryNamesAndClientsWithNumbersAsNames() throws Exception {
        console.ask("CONFIG", "SET", "slowlog-log-slower-than", "0");
        try (NodeClient client = LocalServers.ACCESS.connect(primary)) {
            client.call("CLIENT", "SETNAME", "007");
            client.ask("SET", "\u00ac\u00edcart:17".getBytes(ISO_8859_1), "x".repeat(1 << 20));
            assertThat(console.get("/v1/activity?filter=007").get("clients").toString())
                    .contains("name=007");
        }
        for (String list : List.of("bigKeys", "slow")) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat((List<?>)
                                    console.get("/v1/activity?filter=cart").get(list))
                            .hasSize(1));
            assertThat((List<?>) console.get("/v1/activity?filter=base64").get(list))
                    .isEmpty();
        }
    }

    @Test
    void aLoginWorksWhileWritesAreHeld() throws Exception {
        console.ask("CLIENT", "PAUSE", "60000", "WRITE");
        assertThat(console.get("/v1/session?commands").get("commands").toString())
                .contains("SCAN", "SET");
        console.ask("CLIENT", "UNPAUSE");
    }

    @Test
    void theEquivalentCommandNamesTheServer() throws Exception {
        assertThat(map(console.json("POST", "/v1/actions", "{\"action\": \"backup\", \"preview\": true}"))
                        .get("command"))
                .isEqualTo("torc backup --to DIR --server " + primary.address());
    }

    @Test
    void aPreviewCountsAllDatabasesAlsoForAUserWithoutInfo() throws Exception {
        console.setUser("ann", "~* +@all -info");
        map(console.send("PUT", "/v1/keys/k?tag=t", "v"));
        map(console.send("PUT", "/v1/keys/k?tag=t&db=5", "v"));
        for (String request :
                List.of("{\"tags\": [\"t\"], \"preview\": true}", "{\"match\": \"k*\", \"preview\": true}")) {
            for (String login : List.of(basic("default", ""), basic("ann", "secret"))) {
                assertThat(map(console.as(login, "POST", "/v1/invalidate", request))
                                .toString())
                        .contains("keys=2, exact=true, databases=[0, 5]");
            }
        }
    }

    @Test
    void aTagsPreviewSkipsOtherUsersKeys() throws Exception {
        console.setUser("shop", "~shop:* +@all -@dangerous");
        console.ask("SET", "other:1", "v");
        console.ask("SET", "shop:1", "v", "TAGS", "1", "shop:t");
        String request = "{\"tags\": [\"shop:t\"], \"preview\": true}";
        assertThat(map(console.as(basic("shop", "secret"), "POST", "/v1/invalidate", request))
                        .toString())
                .contains("keys=1, exact=false, databases=[0], examples=[shop:1]");
    }

    @Test
    void aScoreThatIsALargeIdKeepsItsDigits() throws Exception {
        console.ask("ZADD", "ids", "17994159641451234", "m");
        assertThat(console.send("GET", "/v1/keys/ids", "").body()).contains("17994159641451234");
    }
}
