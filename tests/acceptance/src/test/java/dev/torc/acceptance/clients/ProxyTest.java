package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that know no cluster, in front of one of Torc's. */
@Large
@Timeout(300)
class ProxyTest {
    private static ThreeNodes nodes;
    private static ProxyServer proxy;

    @BeforeAll
    static void start() throws IOException {
        nodes = new ThreeNodes();
        proxy = startProxy(60_000);
    }

    private static ProxyServer startProxy(int patienceMs) throws IOException {
        return startProxy(patienceMs, new NodeLogin(null, null, null));
    }

    private static ProxyServer startProxy(int patienceMs, NodeLogin login) throws IOException {
        List<NodeAddress> seeds = List.of(NodeAddress.of("127.0.0.1", nodes.port(0)));
        ClientSettings clients = new ClientSettings(
                Tenants.open(),
                100,
                0,
                patienceMs,
                -1,
                0,
                false,
                1_900_000,
                RedisVersion.TEXT,
                new LinkSettings(null, null, false, 30_000, 60_000));
        return new ProxyServer(
                "test",
                new ProxySettings("127.0.0.1", -1, 0, -1, 0, 2, 64 << 20, null, null, clients),
                listener -> new AskedNodes(seeds, login, listener));
    }

    @AfterAll
    static void stop() {
        proxy.close();
        nodes.close();
    }

    /** Speaks memcached's text protocol. */
    private static final class MemcachedPeer implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader in;

        MemcachedPeer(ProxyServer server) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), server.memcachedPort());
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
            socket.setSoTimeout(60_000);
        }

        void send(String requests) throws IOException {
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.ISO_8859_1));
        }

        /** All lines up to the answer to an "mn" that is sent behind the requests. */
        List<String> ask(String requests) throws IOException {
            send(requests + "mn\r\n");
            List<String> lines = new ArrayList<>();
            for (String line = in.readLine(); !"MN".equals(line); line = in.readLine()) {
                lines.add(line);
            }
            return lines;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Test
    void memcachedClientsReachAllShards() throws IOException {
        try (MemcachedPeer peer = new MemcachedPeer(proxy)) {
            for (int i = 0; i < 50; i++) {
                assertThat(peer.ask("set memcached" + i + " 7 0 2\r\n" + (10 + i) + "\r\n"))
                        .containsExactly("STORED");
            }
            assertThat(String.join("\n", peer.ask("stats\r\n")))
                    .containsPattern("STAT curr_items ([5-9]\\d|\\d{3,})\n")
                    .containsPattern("STAT bytes [1-9]")
                    .contains("STAT get_hits ", "STAT get_misses ", "STAT evictions ", "STAT limit_maxbytes ");
            assertThat(peer.ask("get memcached3 nothing memcached1 memcached2\r\n"))
                    .containsExactly(
                            "VALUE memcached3 7 2",
                            "13",
                            "VALUE memcached1 7 2",
                            "11",
                            "VALUE memcached2 7 2",
                            "12",
                            "END");
            assertThat(peer.ask("incr memcached1 5\r\ndelete memcached2 noreply\r\nget memcached2\r\n"))
                    .containsExactly("16", "END");
            assertThat(peer.ask("mg memcached1 v f\r\nms memcached2 1 c\r\nx\r\n"))
                    .hasSize(3);
            assertThat(peer.ask("set memcached1 0 0 x\r\nnonsense\r\n"))
                    .containsExactly("CLIENT_ERROR bad command line format", "ERROR");
            assertThat(peer.ask(
                            "ms memcached1 1800000 E7 s\r\n" + "x".repeat(1_800_000) + "\r\nmg memcached1 v C7\r\n"))
                    .containsExactly("HD s1800000", "HD");
            assertThat(peer.ask("set memcached1 0 0 2000000\r\n" + "x".repeat(2_000_000) + "\r\nget memcached1\r\n"))
                    .containsExactly("SERVER_ERROR object too large for cache", "END");
            assertThat(peer.ask("version\r\nverbosity 1\r\n")).containsExactly("VERSION 1.6.18", "OK");
            assertThat(peer.ask("flush_all\r\nget memcached5\r\n")).containsExactly("OK", "END");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHALL", "FLUSHDB", "flush_all"})
    void aFlushReachesAShardThatHasJustReceivedItsFirstSlots(String flush) throws IOException {
        nodes.giveAllSlotsTo(1);
        try (ProxyServer outdated = startProxy(60_000);
                RespConnection newShard = new RespConnection("127.0.0.1", nodes.port(0));
                RespConnection client = new RespConnection("127.0.0.1", outdated.port());
                MemcachedPeer peer = new MemcachedPeer(outdated)) {
            nodes.primaries(0, 1);
            newShard.expect("SET", "b", "stale");

            if (flush.equals("flush_all")) {
                assertThat(peer.ask("flush_all\r\n")).containsExactly("OK");
            } else {
                assertThat(client.expect(flush).text()).isEqualTo("OK");
            }

            assertThat(nodes.keys(0)).isZero();
        } finally {
            nodes.primaries(0, 1);
        }
    }

    @Test
    void aFlushInsideMultiReachesAShardThatHasJustGotSlots() throws IOException {
        nodes.giveAllSlotsTo(1);
        try (ProxyServer outdated = startProxy(60_000);
                RespConnection client = new RespConnection("127.0.0.1", outdated.port());
                RespConnection newShard = new RespConnection("127.0.0.1", nodes.port(0))) {
            nodes.primaries(0, 1);
            newShard.expect("SET", "b", "stale");
            client.expect("MULTI");
            client.expect("FLUSHALL");

            assertThat(client.call("EXEC").wire()).isEqualTo("*1\r\n+OK\r\n");
            assertThat(nodes.keys(0)).isZero();
        } finally {
            nodes.primaries(0, 1);
        }
    }

    @Test
    void aQueuedFlushReachesAShardThatIsAddedBeforeExec() throws IOException {
        nodes.giveAllSlotsTo(1);
        try (ProxyServer outdated = startProxy(60_000);
                RespConnection client = new RespConnection("127.0.0.1", outdated.port());
                RespConnection newShard = new RespConnection("127.0.0.1", nodes.port(0))) {
            client.expect("MULTI");
            client.expect("FLUSHALL");
            assertThat(client.expect("EXEC").items().getFirst().text()).isEqualTo("OK");

            client.expect("MULTI");
            client.expect("FLUSHALL");
            nodes.primaries(0, 1);
            newShard.expect("SET", "b", "stale");

            assertThat(client.call("EXEC").wire()).isEqualTo("*1\r\n+OK\r\n");
            assertThat(nodes.keys(0)).isZero();
        } finally {
            nodes.primaries(0, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHALL", "DBSIZE"})
    void aProxyWhoseFirstPollFailedReachesAllShards(String command) throws IOException {
        try (RespConnection informed = new RespConnection("127.0.0.1", proxy.port());
                RespConnection seed = new RespConnection("127.0.0.1", nodes.port(0));
                ProxyServer early = startProxy(60_000, new NodeLogin("late", "secret", null));
                RespConnection client = new RespConnection("127.0.0.1", early.port())) {
            informed.expect("FLUSHALL");
            informed.expect("MSET", "a", "1", "b", "2"); // one key on each shard
            seed.expect("ACL", "SETUSER", "late", "on", ">secret", "+@all");
            try {
                boolean isFlush = command.equals("FLUSHALL");

                assertThat(client.expect(command).text()).isEqualTo(isFlush ? "OK" : "2");
                assertThat(informed.expect("DBSIZE").text()).isEqualTo(isFlush ? "0" : "2");
            } finally {
                seed.expect("ACL", "DELUSER", "late");
            }
        }
    }

    @Test
    void aFlushChecksTheShardsAgainAfterAPause() throws IOException, InterruptedException {
        nodes.giveAllSlotsTo(1);
        try (ProxyServer outdated = startProxy(60_000);
                RespConnection newShard = new RespConnection("127.0.0.1", nodes.port(0));
                RespConnection client = new RespConnection("127.0.0.1", outdated.port());
                RespConnection operator = new RespConnection("127.0.0.1", outdated.port())) {
            // The sleeps let the check begin before the pause and end during it. The test holds in any other order too.
            permit("-cluster|slots");
            client.send("FLUSHALL\r\n");
            Thread.sleep(200);
            operator.expect("CLIENT", "PAUSE", "60000", "WRITE");
            permit("+@all");
            Thread.sleep(500);
            nodes.primaries(0, 1);
            newShard.expect("SET", "b", "stale");
            operator.expect("CLIENT", "UNPAUSE");

            assertThat(client.read().text()).isEqualTo("OK");
            assertThat(nodes.keys(0)).isZero();
        } finally {
            permit("+@all");
            nodes.primaries(0, 1);
        }
    }

    @Test
    void aFlushIsRefusedWhileTheTopologyIsUnavailable() throws IOException {
        try (ProxyServer impatient = startProxy(300);
                RespConnection client = new RespConnection("127.0.0.1", impatient.port());
                MemcachedPeer peer = new MemcachedPeer(impatient)) {
            client.expect("SET", "kept", "1");
            permit("-cluster|slots");
            try {
                assertThat(client.call("FLUSHALL").text()).startsWith("ERR not executed: cannot get");
                assertThat(peer.ask("flush_all\r\n").getFirst()).startsWith("SERVER_ERROR not executed: cannot get");
                assertThat(client.expect("GET", "kept").text()).isEqualTo("1");
            } finally {
                permit("+@all");
            }
        }
    }

    @Test
    void aProxyThatMayNotRunClusterInfoReachesAllShards() throws IOException {
        permit("-cluster|info");
        try (ProxyServer restricted = startProxy(60_000);
                RespConnection client = new RespConnection("127.0.0.1", restricted.port())) {
            client.expect("SET", "a", "1");
            client.expect("SET", "b", "2"); // one key on each shard
            client.expect("FLUSHALL");

            assertThat(nodes.keys(0) + nodes.keys(1)).isZero();
        } finally {
            permit("+@all");
        }
    }

    @Test
    void aProxyThatMayNotRunClusterSlotsServesKeysButRefusesAFlush() throws IOException {
        permit("-cluster|slots");
        try (ProxyServer restricted = startProxy(1_000);
                RespConnection client = new RespConnection("127.0.0.1", restricted.port())) {
            client.expect("SET", "a", "1");
            client.expect("SET", "b", "2");

            assertThat(client.call("FLUSHALL").text()).startsWith("ERR not executed: cannot get");
        } finally {
            permit("+@all");
        }
    }

    @Test
    void onlyPipelinedCommandsShareTheWaitForTheTopology() throws IOException {
        int patienceMs = 1_000;
        int commands = 60;
        permit("-cluster|slots");
        try (ProxyServer restricted = startProxy(patienceMs);
                RespConnection client = new RespConnection("127.0.0.1", restricted.port())) {
            long startNs = System.nanoTime();
            client.send("DBSIZE\r\n".repeat(commands));
            for (int i = 0; i < commands; i++) {
                assertThat(client.read().text()).startsWith("ERR not executed: cannot get");
            }
            long endNs = System.nanoTime();
            assertThat(client.call("DBSIZE").text()).startsWith("ERR not executed: cannot get");

            assertThat((endNs - startNs) / 1_000_000).isLessThan(commands * patienceMs);
            assertThat((System.nanoTime() - endNs) / 1_000_000).isGreaterThan(patienceMs / 2);
        } finally {
            permit("+@all");
        }
    }

    private static void permit(String rule) throws IOException {
        try (RespConnection node = new RespConnection("127.0.0.1", nodes.port(0))) {
            node.expect("ACL", "SETUSER", "default", rule);
        }
    }

    /** Slots change their owner while writes are on their way: none is lost, and no client is told. */
    @Test
    void aNewPrimaryIsNoErrorForClients() throws Exception {
        RedisClient lettuce = RedisClient.create("redis://127.0.0.1:" + proxy.port());
        try (StatefulRedisConnection<String, String> connection = lettuce.connect()) {
            int swaps = 6;
            List<RedisFuture<Long>> counted = new ArrayList<>();
            for (int i = 0; i < swaps; i++) {
                awaitKnownOwners(connection.sync(), i);
                for (int n = 0; n < 200; n++) {
                    counted.add(connection.async().append("appended" + n % 20 + "-" + i, "x"));
                }
                nodes.giveAllSlotsTo(i % 2);
                // Before the slots go back: a node that refuses a write and takes the next one would change their
                // order.
                for (RedisFuture<Long> each : counted) {
                    each.get(60, TimeUnit.SECONDS);
                }
            }
            for (RedisFuture<Long> each : counted) {
                assertThat(each.get(60, TimeUnit.SECONDS)).isBetween(1L, 10L);
            }
        } finally {
            nodes.primaries(0, 1);
            lettuce.shutdown(0, 1, TimeUnit.SECONDS);
        }
    }

    /**
     * Waits until the proxy sends a round's keys straight to their owner. With an old table it would send them to the
     * next owner, which may refuse one write and take the following one. The proxy must then report the first.
     */
    private static void awaitKnownOwners(RedisCommands<String, String> client, int round) {
        Awaitility.await().pollInSameThread().atMost(60, TimeUnit.SECONDS).until(() -> {
            List<String> before = errorCounts();
            for (int n = 0; n < 20; n++) {
                client.get("appended" + n + "-" + round);
            }
            return errorCounts().equals(before);
        });
    }

    /** Returns the two primaries' counts of their errors, which include redirects. */
    private static List<String> errorCounts() throws IOException {
        List<String> counts = new ArrayList<>();
        for (int server = 0; server < 2; server++) {
            try (RespConnection node = new RespConnection("127.0.0.1", nodes.port(server))) {
                counts.add(node.expect("INFO", "errorstats").text());
            }
        }
        return counts;
    }
}
