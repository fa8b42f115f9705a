package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.MemcachedServer;
import dev.torc.peers.Programs;
import dev.torc.proxy.topology.KeyHash;
import dev.torc.proxy.topology.PoolPlacement;
import dev.torc.proxy.topology.PoolServer;
import dev.torc.proxy.topology.RoutedPlacement;
import dev.torc.proxy.topology.RoutedPlacement.Help;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Plain memcached servers behind the proxy. */
@Large
@Timeout(60)
class MemcachedPoolTest {
    private static final long PATIENCE_MS = 200;

    private final List<MemcachedServer> servers = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void start() {
        for (int i = 0; i < 3; i++) {
            servers.add(MemcachedServer.start());
        }
    }

    @AfterEach
    void stop() {
        servers.forEach(MemcachedServer::close);
    }

    private static PoolPlacement pool(int... ports) {
        List<PoolServer> pool = new ArrayList<>();
        for (int port : ports) {
            pool.add(PoolServer.parse("127.0.0.1:" + port + ":" + (pool.size() + 1)));
        }
        return new PoolPlacement(pool, KeyHash.FNV1A_64, "", true);
    }

    private int[] ports() {
        return servers.stream().mapToInt(MemcachedServer::port).toArray();
    }

    @Test
    void placesKeysWhereTwemproxyDoes() throws IOException {
        Programs.require("nutcracker", "nutcracker");
        int port = FreePort.find();
        StringBuilder config = new StringBuilder(
                "pool:\n  listen: 127.0.0.1:" + port + "\n  hash: fnv1a_64\n  distribution: ketama\n  servers:\n");
        for (int i = 0; i < servers.size(); i++) {
            config.append("   - 127.0.0.1:" + ports()[i] + ":" + (i + 1) + "\n");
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
            try (MemcachedPeer twemproxy = new MemcachedPeer(port);
                    ProxyServer proxy = TestProxy.to(pool(ports()), PATIENCE_MS);
                    MemcachedPeer ours = new MemcachedPeer(proxy.memcachedPort())) {
                StringBuilder all = new StringBuilder("get");
                List<String> values = new ArrayList<>();
                for (int i = 0; i < 500; i++) {
                    twemproxy.send("set key:" + i + " 7 0 2\r\nab\r\n");
                    assertThat(twemproxy.reply()).isEqualTo("STORED\r\n");
                    all.append(" key:").append(i).append(" missing").append(i);
                    values.add("VALUE key:" + i + " 7 2\r\nab\r\n");
                }
                String reply = ours.ask(all + "\r\n");
                assertThat(reply).contains(values).endsWith("\r\nEND\r\n");
                assertThat(reply).hasSize(String.join("", values).length() + "END\r\n".length());
            }
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Sends the same requests to two servers, to one of them through the proxy, and compares the replies. */
    @Test
    void answersAsMemcachedDoes() {
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        try (ProxyServer proxy = TestProxy.to(pool(ports()[0]), PATIENCE_MS);
                MemcachedPeer ours = new MemcachedPeer(proxy.memcachedPort());
                MemcachedPeer direct = new MemcachedPeer(ports()[1])) {
            for (int run = 0; run < 300; run++) {
                StringBuilder pipeline = new StringBuilder();
                for (int i = random.nextInt(30); i >= 0; i--) {
                    pipeline.append(request(random));
                }
                ours.send(pipeline + "mn\r\n", random);
                direct.send(pipeline + "mn\r\n");
                assertThat(ours.untilNoop())
                        .as("seed %d, run %d: %s", seed, run, pipeline)
                        .isEqualTo(direct.untilNoop());
            }
        }
    }

    private static String request(Random random) {
        String key = "k" + random.nextInt(5);
        String value =
                random.nextBoolean() ? "" + random.nextInt(200) : "END\r\nVALUE a 0 1".substring(random.nextInt(9));
        String data = "\r\n" + value + "\r\n";
        String noReply = random.nextInt(3) == 0 ? " noreply" : "";
        String quiet = random.nextInt(3) == 0 ? " q" : "";
        // Memcached pads a number that gets shorter or not, as its timing has it. So counters are plain numbers.
        String counter = "n" + random.nextInt(2);
        return switch (random.nextInt(18)) {
            case 0, 1 -> "set " + key + " " + random.nextInt(9) + " 0 " + value.length() + noReply + data;
            case 2 -> "add " + key + " 1 100 " + value.length() + noReply + data;
            case 3 -> "append " + key + " 1 0 " + value.length() + noReply + data;
            case 4 -> "cas " + key + " 1 0 " + value.length() + " " + random.nextInt(50) + noReply + data;
            case 5 -> "incr " + counter + " " + random.nextInt(9) + noReply + "\r\n";
            case 6 -> "delete " + key + noReply + "\r\n";
            case 7 -> "touch " + key + " 100" + noReply + "\r\n";
            case 8 -> "get " + key + " k1 none  k2 " + "k3 k4 ".repeat(random.nextInt(20)) + "\r\n";
            case 9 -> "gats 100 " + key + " k3\r\n";
            case 10 -> "mg " + key + " v k f s c" + quiet + " O" + random.nextInt(99) + "\r\n";
            case 11 ->
                "ms " + key + " " + value.length() + quiet + " c k F5 M" + "SARE".charAt(random.nextInt(4)) + data;
            case 12 -> "md " + key + quiet + " k\r\n";
            case 13 -> "ma " + counter + quiet + " v D3\r\n";
            case 14 -> "mg azA= b k v" + quiet + "\r\n"; // k0 in base64
            case 15 -> "ms " + key + " " + value.length() + " T1 C-" + data;
            case 16 -> "set " + counter + " 0 0 1\r\n" + random.nextInt(9) + "\r\n";
            default -> random.nextBoolean() ? "gets " + key + "\r\n" : "nonsense\r\n";
        };
    }

    /** Clients share connections, and one server dies meanwhile. */
    @Test
    void eachReplyBelongsToItsRequest() {
        long seed = Long.getLong("torc.seed", 1);
        try (ProxyServer proxy = TestProxy.to(pool(ports()), PATIENCE_MS)) {
            AtomicInteger errors = new AtomicInteger();
            AtomicInteger answered = new AtomicInteger();
            List<CompletableFuture<Void>> clients = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                String name = "client" + i + ":";
                Random random = new Random(seed + i);
                clients.add(CompletableFuture.runAsync(
                        () -> play(proxy.memcachedPort(), name, random, answered, errors), Thread::startVirtualThread));
            }
            await().until(() -> answered.get() > 2_000);
            servers.get(2).close();
            await().until(() -> errors.get() > 20);
            stopped = true;
            assertThat(clients).as("seed %d", seed).allSatisfy(CompletableFuture::join);
        }
    }

    private volatile boolean stopped;

    private void play(int port, String name, Random random, AtomicInteger answered, AtomicInteger errors) {
        try (MemcachedPeer peer = new MemcachedPeer(port)) {
            while (!stopped) {
                StringBuilder pipeline = new StringBuilder();
                List<String> expected = new ArrayList<>();
                for (int i = random.nextInt(20); i >= 0; i--) {
                    int opaque = random.nextInt(1_000_000);
                    String key = name + random.nextInt(50);
                    String mark = " k" + key + " O" + opaque;
                    if (random.nextBoolean()) {
                        String value = key + "=" + "x".repeat(random.nextInt(10) == 0 ? 30_000 : 10);
                        pipeline.append("ms " + key + " " + value.length() + " k O" + opaque + "\r\n" + value + "\r\n");
                        expected.add("HD" + mark + "\r\n");
                    } else {
                        pipeline.append("mg " + key + " k O" + opaque + " v\r\n");
                        expected.add(mark + "\r\n" + key + "=");
                    }
                }
                peer.send(pipeline.toString(), random);
                for (String each : expected) {
                    String reply = peer.reply();
                    answered.incrementAndGet();
                    if (reply.startsWith("SERVER_ERROR ")) {
                        errors.incrementAndGet();
                    } else if (reply.startsWith("EN")) {
                        assertThat(each).startsWith(reply.substring(2));
                    } else {
                        assertThat(reply).contains(each);
                    }
                }
            }
        }
    }

    @Test
    void anotherPoolHelpsOutWhileAServerIsAway() {
        RoutedPlacement both = new RoutedPlacement(
                List.of(pool(ports()[0]), pool(ports()[1])), List.of(), List.of(new Help(1, -1), Help.NONE));
        try (ProxyServer proxy = TestProxy.to(both, 10_000);
                MemcachedPeer client = new MemcachedPeer(proxy.memcachedPort());
                MemcachedPeer second = new MemcachedPeer(ports()[1])) {
            assertThat(client.ask("set a 0 0 1\r\n1\r\n")).isEqualTo("STORED\r\n");
            servers.get(0).close();
            // The first write after the restart may fail, because the old connection is still open.
            await().until(() -> client.ask("set b 0 0 1\r\n2\r\n").equals("STORED\r\n"));
            assertThat(client.ask("get a b\r\n")).isEqualTo("VALUE b 0 1\r\n2\r\nEND\r\n");
            assertThat(second.ask("get b\r\n")).isEqualTo("VALUE b 0 1\r\n2\r\nEND\r\n");
        }
    }

    /** This server closes each connection at the first request. It answers only the second {@code get b}. */
    @Test
    void onlyReadsAreRepeated() throws IOException {
        List<String> heard = new ArrayList<>();
        try (ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                while (true) {
                    try (Socket socket = listener.accept()) {
                        byte[] input = new byte[1000];
                        socket.getInputStream().read(input);
                        socket.getOutputStream().write("VERSION 1\r\n".getBytes(StandardCharsets.US_ASCII));
                        int length = socket.getInputStream().read(input);
                        synchronized (heard) {
                            heard.add(new String(input, 0, Math.max(0, length), StandardCharsets.US_ASCII));
                            if (Collections.frequency(heard, "get b\r\n") == 2
                                    && heard.getLast().equals("get b\r\n")) {
                                socket.getOutputStream().write("END\r\n".getBytes(StandardCharsets.US_ASCII));
                            }
                        }
                    } catch (IOException e) {
                        return;
                    }
                }
            });
            try (ProxyServer proxy = TestProxy.to(pool(listener.getLocalPort()), TestProxy.PATIENCE_MS);
                    MemcachedPeer client = new MemcachedPeer(proxy.memcachedPort())) {
                assertThat(client.ask("incr a 1\r\n")).startsWith("SERVER_ERROR UNCERTAIN ");
                assertThat(client.ask("get b\r\n")).isEqualTo("END\r\n");
            }
            try (ProxyServer proxy = TestProxy.to(pool(listener.getLocalPort()), PATIENCE_MS);
                    MemcachedPeer client = new MemcachedPeer(proxy.memcachedPort())) {
                assertThat(client.ask("get c\r\n")).startsWith("SERVER_ERROR ");
            }
        }
        synchronized (heard) {
            assertThat(heard).filteredOn("incr a 1\r\n"::equals).hasSize(1);
            assertThat(heard).filteredOn("get b\r\n"::equals).hasSizeGreaterThan(1);
        }
    }

    @Test
    void flushesAllServersAndBoundsRequests() {
        try (ProxyServer proxy = TestProxy.to(pool(ports()), PATIENCE_MS);
                MemcachedPeer client = new MemcachedPeer(proxy.memcachedPort());
                TestClient redis = new TestClient(proxy.port())) {
            StringBuilder sets = new StringBuilder();
            for (int i = 0; i < 100; i++) {
                sets.append("set " + i + " 0 0 1 noreply\r\nx\r\n");
            }
            assertThat(client.ask(sets + "get 1 2 3\r\n")).contains("VALUE 1 ", "VALUE 2 ", "VALUE 3 ");
            assertThat(client.ask("flush_all\r\n")).isEqualTo("OK\r\n");
            assertThat(Arrays.stream(ports()).mapToObj(MemcachedPeer::new).toList())
                    .allSatisfy(peer -> {
                        assertThat(peer.ask("get" + " 1 2 3 4 5 6 7 8 9" + "\r\n"))
                                .isEqualTo("END\r\n");
                        peer.close();
                    });
            String large = "x".repeat(2 << 20);
            client.ask("set big 0 0 1\r\nx\r\n");
            assertThat(client.ask("set big 0 0 " + large.length() + "\r\n" + large + "\r\nget big\r\n"))
                    .isEqualTo("SERVER_ERROR object too large for cache\r\nEND\r\n");
            assertThat(client.ask("get" + " a".repeat(70_000) + "\r\n")).startsWith("CLIENT_ERROR 70000 keys");
            assertThat(redis.say("PING")).isEqualTo("+PONG ");
            assertThat(redis.say("GET a")).startsWith("-ERR the servers behind the proxy are memcached");
            assertThat(redis.say("SLOWLOG GET")).contains("big");
        }
    }
}
