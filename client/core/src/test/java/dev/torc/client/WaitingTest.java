package dev.torc.client;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.client.error.UnavailableException;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How long calls wait: for servers that pause or are gone, and for many keys. */
@Large
class WaitingTest {
    private static final Duration LOAD_TIMEOUT = ofSeconds(60);

    @Test
    void callerThatGaveUpKeepsNobodyWaiting() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri()).timeout(ofMillis(400)).connect();
                Torc other = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect()) {
            Cache<String, String> cache =
                    torc.cache("c", String.class).loadTimeout(LOAD_TIMEOUT).build(key -> "loaded");
            Cache<String, String> others =
                    other.cache("c", String.class).loadTimeout(LOAD_TIMEOUT).build(key -> "loaded by another");
            cache.get("first");
            server.pause();

            assertThat(cache.get("k")).isEqualTo("loaded");
            server.resume();

            long start = System.nanoTime();
            assertThat(others.get("k")).isEqualTo("loaded by another");
            assertThat(ofNanos(System.nanoTime() - start)).isLessThan(LOAD_TIMEOUT.dividedBy(2));
        }
    }

    @Test
    @SuppressWarnings("try") // The client only has to connect.
    void connectingHasATimeLimitOfItsOwn() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
                Torc torc = Torc.builder("redis://127.0.0.1:" + silent.getLocalPort())
                        .timeout(ofSeconds(600))
                        .connectTimeout(ofSeconds(1))
                        .connect()) {
            silent.setSoTimeout(30_000);
            try (Socket attempt = silent.accept()) {
                attempt.setSoTimeout(30_000);

                assertThatThrownBy(attempt.getInputStream()::readAllBytes, "the client resets the connection")
                        .isInstanceOf(SocketException.class);
            }
        }
    }

    @Test
    void aCallMayTakeLongerThanConnecting() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri())
                        .timeout(ofSeconds(60))
                        .connectTimeout(ofSeconds(1))
                        .connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build();
            cache.put("k", "v");
            server.pause(2_000);

            cache.put("k", "w");

            assertThat(cache.getIfPresent("k")).isEqualTo("w");
        }
    }

    @Test
    void largeCallsReturnWhatIsThere() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build(key -> "loaded");
            List<String> keys =
                    IntStream.range(0, 100_000).mapToObj(Integer::toString).toList();
            cache.putAll(keys.stream().collect(Collectors.toMap(Function.identity(), key -> "stored")));

            Map<String, String> found = cache.getAllPresent(keys);

            assertThat(found).hasSize(keys.size());
            assertThat(found.keySet()).first().isEqualTo("0");
            assertThat(cache.getAll(keys).values()).containsOnly("stored");
            assertThat(cache.statistics().loads()).isZero();
            cache.invalidateAll(keys);
            assertThat(cache.getAllPresent(keys)).isEmpty();
        }
    }

    @Test
    void largeWriteWithoutAServerFailsOnce() {
        try (Torc torc = Torc.builder("redis://127.0.0.1:" + FreePort.find())
                .timeout(ofMillis(200))
                .connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build();
            Map<String, String> values = IntStream.range(0, 100_000)
                    .boxed()
                    .collect(Collectors.toMap(i -> Integer.toString(i), i -> "value"));
            long start = System.nanoTime();

            assertThatThrownBy(() -> cache.putAll(values)).isInstanceOf(UnavailableException.class);

            assertThat(ofNanos(System.nanoTime() - start)).isLessThan(ofSeconds(15));
        }
    }

    @Test
    void putOnRedisNeedsNoGetBefore(@TempDir Path directory) throws Exception {
        try (RedisServer server = RedisServer.start(directory);
                Torc torc = Torc.builder("redis://127.0.0.1:" + server.port())
                        .timeout(ofSeconds(60))
                        .connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build();

            cache.put("k", "v");

            assertThat(cache.getIfPresent("k")).isEqualTo("v");
        }
    }
}
