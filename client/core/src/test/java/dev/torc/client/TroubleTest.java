package dev.torc.client;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.client.error.TorcException;
import dev.torc.client.error.UnavailableException;
import dev.torc.client.error.UnknownOutcomeException;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import io.lettuce.core.KillArgs;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@Large
class TroubleTest {
    @Test
    void withoutAServerValuesComeFromTheLoader() {
        try (Torc torc = Torc.builder("redis://127.0.0.1:" + FreePort.find())
                .timeout(ofMillis(300))
                .connect()) {
            Cache<String, String> cache =
                    torc.cache("c", String.class).nearCache(10).build(key -> "of " + key);
            assertThat(cache.get("1")).isEqualTo("of 1");
            assertThat(cache.getIfPresent("1")).isNull();
            assertThatThrownBy(() -> cache.put("1", "x")).isInstanceOf(UnavailableException.class);
            assertThatThrownBy(cache::invalidateAll).isInstanceOf(UnavailableException.class);
        }
    }

    @Test
    void aRestartedServerIsUsedAgain() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect()) {
            Cache<String, String> cache =
                    torc.cache("c", String.class).nearCache(10).build(key -> "loaded");
            cache.put("1", "stored");
            server.stop();
            await().until(() -> cache.get("1"), "loaded"::equals);
            server.start();
            await().untilAsserted(() -> {
                cache.put("1", "again");
                assertThat(cache.find("1").value()).isEqualTo("again");
                assertThat(cache.get("1")).isEqualTo("again");
            });
        }
    }

    @Test
    void aWrongPasswordIsNamed() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.connect(server.uri().replace("//", "//nobody:wrong@"))) {
            Cache<String, String> cache = torc.cache("c", String.class).build();
            await().untilAsserted(() -> assertThatThrownBy(() -> cache.put("1", "x"))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("WRONGPASS"));
        }
    }

    @Test
    void afterCloseNobodyWaits() throws IOException {
        try (LocalServer server = new LocalServer()) {
            Torc torc = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect();
            Cache<String, String> cache =
                    torc.cache("c", String.class).nearCache(10).build(key -> "loaded");
            cache.put("1", "stored");
            torc.close();
            long start = System.nanoTime();
            assertThat(cache.get("1")).isEqualTo("loaded");
            assertThatThrownBy(() -> cache.put("1", "x")).isInstanceOf(UnavailableException.class);
            assertThat(ofNanos(System.nanoTime() - start)).isLessThan(ofSeconds(30));
        }
    }

    @Test
    void aDeleteIsSentOnAConnectionWhoseDeletesWaitForReplicas() throws IOException {
        List<String> commands = new CopyOnWriteArrayList<>();
        Function<String, String> replies = command -> {
            commands.add(command);
            return command.startsWith("DEL") ? ":1\r\n" : "$17\r\ncluster_enabled:0\r\n";
        };
        try (FakeNode node = new FakeNode(replies);
                Torc torc = Torc.builder("redis://127.0.0.1:" + node.port())
                        .timeout(ofSeconds(30))
                        .connect()) {
            torc.cache("c", String.class).build().invalidate("1");
        }

        assertThat(commands).containsSubsequence("CLIENT CAPA confirmed-deletes", "DEL c:1");
    }

    /** While a connection to one node is being made, reads of many keys still get what the other one has. */
    @Test
    void aNodeThatHangsTakesNoTimeFromOthers() throws IOException {
        AtomicReference<String> slots = new AtomicReference<>("");
        Function<String, String> replies = command -> {
            String text = command.equals("INFO") ? "cluster_enabled:1" : "cluster_current_epoch:1";
            return command.equals("CLUSTER SLOTS")
                    ? slots.get()
                    : command.startsWith("GET") ? "$1\r\nv\r\n" : "$%d\r\n%s\r\n".formatted(text.length(), text);
        };
        try (FakeNode one = new FakeNode(replies);
                FakeNode other = new FakeNode(replies)) {
            String range = "*3\r\n:%d\r\n:%d\r\n*2\r\n$9\r\n127.0.0.1\r\n:%d\r\n";
            slots.set("*2\r\n" + range.formatted(0, 8191, one.port()) + range.formatted(8192, 16383, other.port()));
            try (Torc torc = Torc.builder("redis://127.0.0.1:" + one.port())
                    .timeout(ofSeconds(2))
                    .connect()) {
                Cache<String, String> cache = torc.cache("c", String.class).build();
                List<String> keys =
                        IntStream.range(0, 100).mapToObj(Integer::toString).toList();
                for (FakeNode ill : List.of(one, other)) {
                    await().until(() -> cache.getAllPresent(keys).size() == 100);
                    ill.hangs = true;
                    ill.breakConnections();
                    cache.getAllPresent(keys); // may still use the old connection
                    assertThat(cache.getAllPresent(keys)).hasSizeBetween(30, 70);
                    ill.hangs = false;
                }
            }
        }
    }

    /** A server that takes connections and says nothing is the worst kind: only time-outs tell. */
    @Test
    void aServerThatHangsCostsFewTimeouts() throws IOException {
        AtomicInteger loads = new AtomicInteger();
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Torc torc = Torc.builder("redis://127.0.0.1:" + silent.getLocalPort())
                        .timeout(ofMillis(100))
                        .connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build(key -> "" + loads.incrementAndGet());
            long start = System.nanoTime();
            for (int i = 0; i < 200; i++) {
                cache.get("k" + i);
            }
            assertThat(ofMillis((System.nanoTime() - start) / 1_000_000)).isLessThan(ofMillis(10_000));
            assertThat(loads).hasValue(200);
            assertThatThrownBy(() -> cache.put("k", "v")).isInstanceOf(TorcException.class);
        }
    }

    @Test
    void aLostReplyIsAnUnknownOutcome() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri()).timeout(ofMillis(200)).connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build();
            await().ignoreExceptions().until(() -> {
                cache.put("k", "v");
                return true;
            });
            server.pause();
            assertThatThrownBy(() -> cache.put("k", "w")).isInstanceOf(UnknownOutcomeException.class);
            server.resume();
        }
    }

    @Test
    void aBrokenConnectionEndsItsCallsAtOnce() throws Exception {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build();
            cache.put("k", "v");
            try (RedisClient redis = RedisClient.create(server.uri())) {
                RedisCommands<String, String> other = redis.connect().sync();
                server.pauseWrites();
                Thread breaker = new Thread(() -> {
                    await().until(() -> server.pausedClients() > 0);
                    other.clientKill(KillArgs.Builder.typeNormal().skipme());
                });
                breaker.start();
                long start = System.nanoTime();
                assertThatThrownBy(() -> cache.put("k", "w")).isInstanceOf(UnknownOutcomeException.class);
                assertThat(ofNanos(System.nanoTime() - start)).isLessThan(ofSeconds(30));
                breaker.join();
                server.resume();
            }
        }
    }

    @Test
    void aWriteThatMayHaveBeenMadeIsNotCalledRefused() throws IOException {
        Function<String, String> replies = command -> switch (command) {
            case "DEL c:1" -> "-UNCERTAIN the write was made here\r\n";
            case "INVALIDATE TAG t" -> "-PARTIAL 1 of 3 shards did not confirm it in time\r\n";
            default -> "+cluster_enabled:0\r\n";
        };
        try (FakeNode node = new FakeNode(replies);
                Torc torc = Torc.builder("redis://127.0.0.1:" + node.port())
                        .timeout(ofSeconds(30))
                        .connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build();

            assertThatThrownBy(() -> cache.invalidate("1")).isInstanceOf(UnknownOutcomeException.class);
            assertThatThrownBy(() -> cache.invalidateTag("t")).isInstanceOf(UnknownOutcomeException.class);
        }
    }

    @Test
    void aPartialDeleteDoesNotSpareTheRemainingKeys() throws IOException {
        List<String> seen = new CopyOnWriteArrayList<>();
        Function<String, String> replies = command -> {
            seen.add(command);
            return command.startsWith("DEL") ? "-PARTIAL a shard is down\r\n" : "+cluster_enabled:0\r\n";
        };
        try (FakeNode node = new FakeNode(replies);
                Torc torc = Torc.builder("redis://127.0.0.1:" + node.port())
                        .timeout(ofSeconds(30))
                        .connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build();
            List<String> keys =
                    IntStream.rangeClosed(0, 1_000).mapToObj(Integer::toString).toList();

            assertThatThrownBy(() -> cache.invalidateAll(keys)).isInstanceOf(UnknownOutcomeException.class);

            assertThat(seen).contains("DEL c:1000");
        }
    }
}
