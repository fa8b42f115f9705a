package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Forwarder;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.OneServer;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The proxy keeps values of hot keys. They are never older than it promises. */
@Timeout(60)
class HotKeysTest {
    /** The age that docs/proxy.md promises. */
    private static final long BOUND_NS = 1_000_000_000;

    private static final int KEYS = 4;
    private static final int WRITES_MAX = 1_000_000;

    private final List<AutoCloseable> open = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    private <T extends AutoCloseable> T opened(T resource) {
        open.add(resource);
        return resource;
    }

    private int startServer(String kind) throws IOException {
        if (kind.equals("redis")) {
            return opened(RedisServer.start(directory, "--save", "")).port();
        }
        return opened(RunningServer.plain(directory)).port();
    }

    private ProxyServer startProxy(int port) {
        return opened(TestProxy.withHotKeys(100, new OneServer(NodeAddress.of("127.0.0.1", port))));
    }

    private TestClient connect(int port) {
        return opened(new TestClient(port));
    }

    private static long hits(TestClient client) {
        String info = client.say("INFO proxy");
        int at = info.indexOf("hot_replies:") + "hot_replies:".length();
        return Long.parseLong(info.substring(at, info.indexOf('\r', at)));
    }

    /** Reads a key until the proxy answers without asking the server. */
    private static void heat(TestClient client, String key) {
        long before = hits(client);
        await().until(() -> {
            for (int i = 0; i < 20; i++) {
                client.say("GET " + key);
            }
            return hits(client) > before;
        });
    }

    @Large
    @Test
    void noCopyAnswersForADocument() throws IOException {
        TestClient client = connect(startProxy(startServer("torc")).port());
        client.say("SET k old");
        heat(client, "k");
        assertThat(client.say("JSON.GET k")).startsWith("-");

        client.say("DEL k");
        client.say("JSON.SET k $ [0]");
        long before = hits(client);
        for (int i = 1; i <= 100; i++) {
            assertThat(client.say("GET k")).startsWith("-WRONGTYPE");
            client.say("JSON.SET k $[0] " + i / 50);
            assertThat(client.say("JSON.GET k")).isEqualTo("$3 [" + i / 50 + "] ");
        }
        for (int i = 0; i < 100; i++) { // no write keeps a copy from being used now
            assertThat(client.say("GET k")).startsWith("-WRONGTYPE");
        }
        assertThat(hits(client)).isEqualTo(before);
    }

    @Large
    @ParameterizedTest
    @ValueSource(strings = {"torc", "redis"})
    void aChangeByOthersIsSeenSoon(String kind) throws IOException {
        int port = startServer(kind);
        TestClient direct = connect(port);
        TestClient client = connect(startProxy(port).port());
        for (String change : List.of("SET k new", "DEL k", "FLUSHALL", "PEXPIRE k 1")) {
            direct.say("SET k old");
            await().pollDelay(Duration.ZERO).until(() -> client.say("GET k").equals("$3 old "));
            heat(client, "k");
            assertThat(client.say("GET k")).isEqualTo("$3 old ");
            direct.say(change);
            await().until(() -> !client.say("GET k").equals("$3 old "));
        }
    }

    @Large
    @ParameterizedTest
    @ValueSource(strings = {"torc", "redis"})
    void theServerTellsOfChangesBeforeValuesAge(String kind) throws IOException {
        int port = startServer(kind);
        TestClient direct = connect(port);
        TestClient client = connect(startProxy(port).port());
        long quickestNs = Long.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            String key = "k" + i;
            direct.say("SET " + key + " old");
            heat(client, key);
            direct.say("SET " + key + " new");
            long changedNs = System.nanoTime();
            while (!client.say("GET " + key).equals("$3 new ")) {
                Thread.onSpinWait();
            }
            quickestNs = Math.min(quickestNs, System.nanoTime() - changedNs);
        }
        assertThat(quickestNs).isLessThan(BOUND_NS / 4); // the proxy asks for a new value after half of the time
    }

    @Test
    void noOlderCopyAnswersAfterADemandForFreshness() throws IOException {
        int port = startServer("torc");
        TestClient direct = connect(port);
        ProxyServer proxy = startProxy(port);
        TestClient client = connect(proxy.port());
        String token = direct.say("REGION MARKS database:shop").split(" ", -1)[2];
        String marks = "log 1 0:1:" + (System.currentTimeMillis() + 59_000);
        direct.ask("REGION", "MARKS", "database:shop", "RAISE", token, marks);
        direct.say("SET k v");

        heat(client, "k");
        long before = hits(client);
        client.queue("REGION", "FRESH", "0");
        assertThat(client.say("GET k") + client.reply()).isEqualTo("+OK $1 v ");
        assertThat(hits(client)).isEqualTo(before);

        heat(client, "k");
        assertThat(client.say("REGION FRESH 0")).isEqualTo("+OK ");
        before = hits(client);
        client.say("GET k");
        assertThat(hits(client)).isEqualTo(before);

        heat(client, "k");
        before = hits(client);
        assertThat(connect(proxy.port()).say("REGION WAIT 0")).isEqualTo("+OK ");
        client.say("GET k");
        assertThat(hits(client)).isEqualTo(before);
    }

    @Large
    @ParameterizedTest
    @ValueSource(strings = {"torc", "redis"})
    void aClientSeesItsOwnWritesAtOnce(String kind) throws IOException {
        int port = startServer(kind);
        ProxyServer proxy = startProxy(port);
        TestClient client = connect(proxy.port());
        List<TestClient> others = List.of(connect(proxy.port()), connect(proxy.port()), connect(proxy.port()));
        client.say("SET k 0");
        for (int i = 1; i < 300; i++) {
            for (int n = 0; n < 20; n++) {
                others.get(n % 3).say("GET k");
            }
            String value = Integer.toString(i);
            switch (i % 6) {
                case 0 -> client.queue("SET", "k", value);
                case 1 -> client.queue("MSET", "other", "x", "k", value);
                case 2 -> {
                    if (kind.equals("redis")) {
                        client.queue("EVAL", "return redis.call('SET', KEYS[1], ARGV[1])", "1", "k", value);
                    } else {
                        client.queue("SETEX", "k", "1000", value);
                    }
                }
                case 3 -> client.queue("INCR", "k");
                case 4 -> client.queue("GETSET", "k", value);
                default -> {
                    client.queue("MULTI");
                    client.queue("SET", "k", value);
                    client.queue("EXEC");
                    client.reply();
                    client.reply();
                }
            }
            client.queue("GET", "k"); // in the same pipeline as the write
            client.reply();
            String expected = "$" + value.length() + " " + value + " ";
            assertThat(client.reply()).isEqualTo(expected);
            for (TestClient other : others) { // these clients are on other event loops, too
                assertThat(other.say("GET k")).isEqualTo(expected);
            }
        }
        assertThat(hits(client)).as("replies of the proxy's own").isPositive();
    }

    @Large
    @Test
    void watchedKeysAreReadFromTheirNode() throws IOException {
        TestClient client = connect(startProxy(startServer("torc")).port());
        client.say("SET k 1");
        heat(client, "k");
        client.say("WATCH k");
        long before = hits(client);
        for (int i = 0; i < 50; i++) {
            assertThat(client.say("GET k")).isEqualTo("$1 1 ");
        }
        assertThat(hits(client)).isEqualTo(before);
    }

    @Large
    @Test
    void missingAndLargeValuesAreNotKept() throws IOException {
        int port = startServer("redis");
        TestClient client = connect(startProxy(port).port());
        client.ask("SET", "large", "x".repeat(20_000));
        client.say("SET empty ");
        client.say("LPUSH list a");
        for (int i = 0; i < 100; i++) {
            assertThat(client.say("GET large")).hasSize(20_000 + "$20000  ".length());
            assertThat(client.say("GET empty")).isEqualTo("$0  ");
            assertThat(client.say("GET missing")).isEqualTo("$-1 ");
            assertThat(client.say("GET list")).startsWith("-WRONGTYPE");
        }
        assertThat(hits(client)).isZero();
    }

    @Large
    @Test
    void withoutTrackingTheServerGetsAllRequests() {
        RedisServer server = opened(RedisServer.start(directory, "--save", "", "--rename-command", "CLIENT", ""));
        TestClient client = connect(startProxy(server.port()).port());
        client.say("SET k 1");
        for (int i = 0; i < 100; i++) {
            assertThat(client.say("GET k")).isEqualTo("$1 1 ");
        }
        assertThat(hits(client)).isZero();
    }

    /** Writes to one key through several proxies and directly. Each value is the last one plus 1. */
    private final class Writes {
        private final AtomicLongArray[] acknowledgedNs = new AtomicLongArray[KEYS];

        Writes() {
            for (int i = 0; i < KEYS; i++) {
                acknowledgedNs[i] = new AtomicLongArray(WRITES_MAX);
            }
        }

        void run(int key, Random random, AtomicBoolean ends, int... ports) {
            List<TestClient> ways = new ArrayList<>();
            for (int port : ports) {
                ways.add(new TestClient(port));
            }
            while (!ends.get()) {
                int way = random.nextInt(ways.size());
                String reply = ways.get(way).say("INCR key" + key);
                if (reply.startsWith(":")) {
                    int value = Integer.parseInt(reply.substring(1).trim());
                    acknowledgedNs[key].set(value, System.nanoTime());
                    // A write with an unknown outcome may still arrive late.
                    assertThat(number(ways.get(way).say("GET key" + key)))
                            .as("own write")
                            .isGreaterThanOrEqualTo(value);
                } else {
                    assertThat(reply).startsWith("-UNCERTAIN");
                }
                if (random.nextInt(10) > 0) {
                    sleep(random.nextInt(50));
                }
            }
            ways.forEach(TestClient::close);
        }

        void read(int port, int firstKey, Random random, AtomicBoolean ends) {
            try (TestClient client = new TestClient(port)) {
                while (!ends.get()) {
                    int key = random.nextInt(firstKey, KEYS);
                    long askedNs = System.nanoTime();
                    int value = number(client.say("GET key" + key));
                    for (int later = value + 1; later < value + 100; later++) {
                        long written = acknowledgedNs[key].get(later);
                        assertThat(written == 0 || askedNs - written < BOUND_NS)
                                .as("value %s of key %s, %s ns after a later write", value, key, askedNs - written)
                                .isTrue();
                    }
                }
            }
        }
    }

    private static int number(String reply) {
        return reply.equals("$-1 ") ? 0 : Integer.parseInt(reply.split(" ", -1)[1]);
    }

    private static void sleep(int ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Large
    @ParameterizedTest
    @ValueSource(strings = {"torc", "redis"})
    void noValueIsOlderThanTheBoundWhileLinksBreak(String kind) throws Exception {
        long seed = Long.getLong("torc.seed", 1);
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        int port = startServer(kind);
        List<Forwarder> relays = List.of(opened(new Forwarder(port)), opened(new Forwarder(port)));
        int one = startProxy(relays.get(0).port()).port();
        int two = startProxy(relays.get(1).port()).port();
        Writes writes = new Writes();
        AtomicBoolean ends = new AtomicBoolean();
        List<Future<?>> all = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < KEYS; i++) {
                int key = i;
                Random own = new Random(random.nextLong());
                // The last key is only written directly, so the proxies hear of its changes only from the server.
                int[] ways = key == KEYS - 1 ? new int[] {port} : new int[] {one, two, port};
                all.add(threads.submit(() -> writes.run(key, own, ends, ways)));
            }
            for (int i = 0; i < 4; i++) {
                int from = i % 2 == 0 ? one : two;
                // Some threads read only the last key. Otherwise a stalled read of another key would delay them.
                int firstKey = i < 2 ? 0 : KEYS - 1;
                Random own = new Random(random.nextLong());
                all.add(threads.submit(() -> writes.read(from, firstKey, own, ends)));
            }
            for (int i = 0; i < 4; i++) {
                Forwarder relay = relays.get(random.nextInt(2));
                sleep(300 + random.nextInt(300));
                if (i % 2 == 0) {
                    relay.cut();
                } else {
                    relay.pause();
                    sleep(1_800);
                    relay.resume();
                }
            }
            sleep(300);
            ends.set(true);
            for (Future<?> each : all) {
                each.get();
            }
        } finally {
            ends.set(true);
        }
        assertThat(hits(connect(one)) + hits(connect(two)))
                .as("replies of the proxies' own")
                .isPositive();
    }
}
