package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.peers.RedisServer;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.Distribution;
import dev.torc.proxy.topology.KeyHash;
import dev.torc.proxy.topology.OneServer;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.PoolPlacement;
import dev.torc.proxy.topology.PoolServer;
import dev.torc.proxy.topology.RoutedPlacement;
import dev.torc.proxy.topology.RoutedPlacement.Help;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers behind the proxy that do not know each other. */
@Large
@Timeout(60)
class PoolTest {
    private final List<RedisServer> servers = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void start() throws IOException {
        for (int i = 0; i < 3; i++) {
            servers.add(RedisServer.start(Files.createDirectory(directory.resolve("server" + i)), "--save", ""));
        }
    }

    @AfterEach
    void stop() {
        servers.forEach(RedisServer::close);
    }

    private PoolPlacement pool(String hash, String tag) {
        return pool(hash, Distribution.KETAMA, tag);
    }

    private PoolPlacement pool(String hash, Distribution distribution, String tag) {
        List<PoolServer> pool = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            pool.add(PoolServer.parse("127.0.0.1:" + servers.get(i).port() + ":" + (i + 1)));
        }
        return new PoolPlacement(pool, KeyHash.parse(hash), distribution, tag, false);
    }

    /** Returns keys, some of them with bytes above 127, which are negative in C, and some with hash tags. */
    private static List<String> keys() {
        Random random = new Random(1);
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            keys.add("key:" + i);
            keys.add("\u00e9".repeat(i % 40) + i + "\u00ff".repeat(i % 3));
            keys.add("user{" + random.nextInt(100) + "}" + i);
            keys.add("" + (char) (128 + random.nextInt(128)) + (char) random.nextInt(256) + i);
        }
        return keys;
    }

    @ParameterizedTest
    @CsvSource({
        "fnv1a_64, KETAMA",
        "md5, KETAMA",
        "fnv1_64, MODULA",
        "fnv1_32, KETAMA",
        "fnv1a_32, MODULA",
        "one_at_a_time, KETAMA",
        "crc16, KETAMA",
        "crc32, MODULA",
        "crc32a, KETAMA",
        "hsieh, MODULA",
        "murmur, MODULA",
        "jenkins, KETAMA"
    })
    void placesKeysWhereTwemproxyDoes(String hash, Distribution distribution) throws IOException {
        Programs.require("nutcracker", "nutcracker");
        int port = FreePort.find();
        StringBuilder config = new StringBuilder(
                "pool:\n  listen: 127.0.0.1:" + port + "\n  hash: " + hash + "\n  hash_tag: \"{}\"\n  distribution: "
                        + distribution.name().toLowerCase(Locale.ROOT) + "\n  redis: true\n  servers:\n");
        for (int i = 0; i < servers.size(); i++) {
            config.append("   - 127.0.0.1:")
                    .append(servers.get(i).port())
                    .append(':')
                    .append(i + 1)
                    .append('\n');
        }
        Path file = Files.writeString(directory.resolve("nutcracker.yml"), config);
        Process process = new ProcessBuilder(
                        "nutcracker", "-c", file.toString(), "-s", Integer.toString(FreePort.find()))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("nutcracker.log").toFile())
                .start();
        try {
            await().ignoreExceptions().until(() -> {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                return true;
            });
            try (TestClient twemproxy = new TestClient(port);
                    ProxyServer proxy = TestProxy.to(pool(hash, distribution, "{}"));
                    TestClient ours = new TestClient(proxy.port())) {
                for (String key : keys()) {
                    twemproxy.queue("SET", key, "of " + key);
                }
                keys().forEach(_ -> assertThat(twemproxy.reply()).isEqualTo("+OK "));
                keys().forEach(key -> ours.queue("GET", key));
                keys().forEach(key -> assertThat(ours.reply()).endsWith(" of " + key + " "));
            }
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    void splitsCommandsByServer() {
        try (ProxyServer proxy = TestProxy.to(pool("fnv1a_64", ""));
                TestClient client = new TestClient(proxy.port())) {
            assertThat(client.say("MSET a 1 b 2 c 3 d 4 e 5 f 6")).isEqualTo("+OK ");
            assertThat(client.say("MGET f e d c b a")).isEqualTo("*6 $1 6 $1 5 $1 4 $1 3 $1 2 $1 1 ");
            assertThat(client.say("DBSIZE")).isEqualTo(":6 ");
            assertThat(client.say("DEL a b c d e f g")).isEqualTo(":6 ");
        }
    }

    @Test
    void messagesReachAllSubscribersAndInvalidationsAllServers() {
        try (ProxyServer proxy = TestProxy.to(pool("fnv1a_64", ""));
                TestClient first = new TestClient(proxy.port());
                TestClient second = new TestClient(proxy.port());
                TestClient publisher = new TestClient(proxy.port())) {
            assertThat(first.say("SUBSCRIBE news")).startsWith("*3 ");
            assertThat(second.say("PSUBSCRIBE n*")).startsWith("*3 ");
            assertThat(publisher.say("PUBLISH news it")).isEqualTo(":2 ");
            assertThat(first.reply()).isEqualTo("*3 $7 message $4 news $2 it ");
            assertThat(second.reply()).isEqualTo("*4 $8 pmessage $2 n* $4 news $2 it ");
            publisher.say("MULTI");
            publisher.say("PUBLISH news lost");
            assertThat(publisher.say("EXEC")).startsWith("-EXECABORT").contains("'publish' inside MULTI (expected: ");
            assertThat(publisher.say("INVALIDATE TAG a"))
                    .startsWith("-ERR unknown command"); // only Torc has this command
            assertThat(servers)
                    .allMatch(server -> server.text("INFO", "errorstats").contains("errorstat_ERR"));
        }
    }

    private OneServer only(int server) {
        return new OneServer(
                PoolServer.parse("127.0.0.1:" + servers.get(server).port()).address());
    }

    @Test
    void anotherPoolHelpsOutWhileAServerIsAway() {
        Placement both = new RoutedPlacement(List.of(only(0), only(1)), List.of(), List.of(new Help(1, -1), Help.NONE));
        try (ProxyServer proxy = TestProxy.to(both);
                TestClient client = new TestClient(proxy.port())) {
            assertThat(client.say("SET a 1")).isEqualTo("+OK ");
            assertThat(servers.get(0).text("GET", "a")).isEqualTo("1");
            servers.get(0).close();
            // The first write may fail, because the proxy has not noticed the end of its connection yet.
            await().until(() -> client.say("SET b0 2").equals("+OK "));
            for (int i = 1; i < 50; i++) {
                assertThat(client.say("SET b" + i + " 2")).isEqualTo("+OK ");
            }
            assertThat(client.say("GET a")).isEqualTo("$-1 ");
            assertThat(client.say("MGET b1 b2")).isEqualTo("*2 $1 2 $1 2 ");
            assertThat(servers.get(1).text("DBSIZE")).isEqualTo("50");
        }
    }

    @Test
    void aReturnedServerGetsItsKeysBack() throws IOException {
        int server = servers.get(0).port();
        Forwarder way = new Forwarder(server, "127.0.0.1", FreePort.find());
        OneServer behind =
                new OneServer(PoolServer.parse("127.0.0.1:" + way.port()).address());
        Placement both = new RoutedPlacement(List.of(behind, only(1)), List.of(), List.of(new Help(1, -1), Help.NONE));
        try (ProxyServer proxy = TestProxy.to(both);
                TestClient client = new TestClient(proxy.port())) {
            way.close();
            await().until(() -> client.say("SET meanwhile 1").equals("+OK ")
                    && servers.get(1).text("EXISTS", "meanwhile").equals("1"));
            try (Forwarder again = new Forwarder(server, "127.0.0.1", way.port())) {
                await().until(() -> client.say("SET later 1").equals("+OK ")
                        && servers.get(0).text("EXISTS", "later").equals("1"));
                assertThat(again.port()).isEqualTo(way.port());
            }
        }
    }

    /** A lost machine does not close its connections, so the proxy must notice the silence. */
    @Test
    void requestsToASilentServerEndWithAnError() throws IOException {
        LinkSettings links = new LinkSettings(null, null, false, 1_000, 2_000);
        ClientSettings clients = new ClientSettings(Tenants.open(), 100, 0, 10_000, -1, links);
        try (Forwarder way = new Forwarder(servers.get(0).port());
                ProxyServer proxy = TestProxy.start(
                        new ProxySettings("127.0.0.1", -1, 0, -1, 0, 1, 64 << 20, null, null, clients),
                        TestProxy.asking(way.port()));
                TestClient waiting = new TestClient(proxy.port());
                TestClient subscriber = new TestClient(proxy.port())) {
            assertThat(subscriber.say("SUBSCRIBE news")).startsWith("*3 ");
            waiting.queue("BLPOP", "list", "0");
            waiting.flush();
            await().until(() -> servers.get(0).text("INFO", "clients").contains("blocked_clients:1"));
            way.pause();
            assertThat(waiting.reply()).startsWith("-UNCERTAIN ").contains("it gives no answer");
            assertThatThrownBy(subscriber::reply).hasMessageContaining("closed");
        }
    }

    @Test
    void aPartlyExecutedWriteIsReported() {
        try (ProxyServer proxy = TestProxy.to(pool("fnv1a_64", ""), 0);
                TestClient client = new TestClient(proxy.port())) {
            servers.get(0).command("SET", "a", "1");
            servers.get(2).close();
            assertThat(client.say("FLUSHALL"))
                    .startsWith("-PARTIAL 1 of 3 parts failed, the others were executed: ERR not executed: ");
            assertThat(servers.get(0).text("DBSIZE")).isEqualTo("0");
            assertThat(client.say("DBSIZE")).startsWith("-ERR not executed: ");
        }
    }

    @Test
    void aNewPoolIsFilledFromTheOldOne() {
        Placement both = new RoutedPlacement(List.of(only(0), only(1)), List.of(), List.of(new Help(-1, 1), Help.NONE));
        try (ProxyServer proxy = TestProxy.to(both);
                TestClient client = new TestClient(proxy.port())) {
            servers.get(1).command("SET", "old", "value", "EX", "100");
            servers.get(1).command("SET", "changed", "before");
            servers.get(1).command("SET", "deleted", "before");
            assertThat(client.say("GET old")).isEqualTo("$5 value ");
            await().until(() -> servers.get(0).text("GET", "old").equals("value"));
            assertThat(Long.parseLong(servers.get(0).text("TTL", "old"))).isBetween(50L, 100L);
            assertThat(client.say("GET nowhere")).isEqualTo("$-1 ");
            assertThat(client.say("SET changed after")).isEqualTo("+OK ");
            assertThat(client.say("DEL deleted")).isEqualTo(":0 ");
            assertThat(client.say("GET deleted")).isEqualTo("$-1 ");
            assertThat(servers.get(1).text("EXISTS", "changed")).isEqualTo("0");
            client.queue("GET", "old");
            client.queue("GET", "changed");
            assertThat(client.reply()).isEqualTo("$5 value ");
            assertThat(client.reply()).isEqualTo("$5 after ");
        }
    }

    @Test
    void routesKeysByPrefix() {
        Placement sessions = new OneServer(
                PoolServer.parse("127.0.0.1:" + servers.get(0).port()).address());
        Placement others = new OneServer(
                PoolServer.parse("127.0.0.1:" + servers.get(1).port()).address());
        Placement both = new RoutedPlacement(
                List.of(others, sessions),
                List.of(new RoutedPlacement.Route("session:", 1), new RoutedPlacement.Route("session:old:", 0)),
                List.of(Help.NONE, Help.NONE));
        try (ProxyServer proxy = TestProxy.to(both);
                TestClient client = new TestClient(proxy.port())) {
            assertThat(client.say("MSET session:1 a session:old:1 b user:1 c")).isEqualTo("+OK ");
            assertThat(servers.get(0).list("KEYS", "*")).containsExactly("session:1");
            assertThat(servers.get(1).list("KEYS", "*")).containsExactlyInAnyOrder("session:old:1", "user:1");
            assertThat(client.say("MGET user:1 session:1")).isEqualTo("*2 $1 c $1 a ");
        }
    }
}
