package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.proxy.tenant.Tenants;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When a budget of the proxy is full, the client that takes the most is closed. */
@Large
@Timeout(120)
class GreedyClientsTest {
    private static final int MB = 1 << 20;

    @AutoClose
    private RedisServer server;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = RedisServer.start(directory, "--save", "");
    }

    private ProxyServer proxy(long memoryBytes) {
        return TestProxy.start(TestProxy.settings(memoryBytes, Tenants.open(), 0), TestProxy.asking(server.port()));
    }

    private static String metrics(ProxyServer proxy) throws IOException {
        URI page = URI.create("http://127.0.0.1:" + proxy.adminPort() + "/metrics");
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Queues a value in a transaction that never ends, unless the proxy closes the connection. */
    private static void queue(TestClient client, int bytes) {
        try {
            client.say("MULTI");
            client.ask("SET", "k", "x".repeat(bytes));
        } catch (UncheckedIOException _) {
            // It was the largest.
        }
    }

    @Test
    void unfinishedRequestsLeaveMemoryForOthers() throws IOException {
        String value = "x".repeat(MB / 4);
        server.command("SET", "large", value);
        List<TestClient> greedy = new ArrayList<>();
        try (ProxyServer proxy = proxy(16 * MB);
                TestClient modest = new TestClient(proxy.port())) {
            for (int bytes = 2 * MB; bytes >= MB / 64; bytes /= 2) {
                for (int i = 0; i < 8; i++) {
                    greedy.add(new TestClient(proxy.port()));
                    queue(greedy.getLast(), bytes);
                }
            }

            assertThat(modest.say("GET large")).contains(value);
            assertThat(modest.ask("SET", "mine", value)).isEqualTo("+OK ");
            assertThat(modest.say("INFO stats")).containsPattern("evicted_clients:[1-9]");
            assertThat(metrics(proxy)).containsPattern("\ntorc_proxy_evicted_clients_total [1-9]");
        } finally {
            greedy.forEach(TestClient::close);
        }
    }

    @Test
    void aModestClientSubscribesAndTheGreedyOneIsClosed() throws IOException {
        long heapShare = Runtime.getRuntime().maxMemory() / 8;
        String name = "x".repeat(MB);
        try (ProxyServer proxy = proxy(64 * MB);
                TestClient greedy = new TestClient(proxy.port());
                TestClient modest = new TestClient(proxy.port())) {
            String reply = "";
            for (int i = 0; i <= heapShare / MB && !reply.startsWith("-"); i++) {
                reply = greedy.ask("SUBSCRIBE", i + name);
            }
            assertThat(reply).startsWith("-OOM too many subscriptions");

            assertThat(modest.ask("SUBSCRIBE", "mine" + name)).startsWith("*3 $9 subscribe ");

            assertThatThrownBy(greedy::reply).isInstanceOf(UncheckedIOException.class);
            assertThat(metrics(proxy))
                    .contains("\ntorc_proxy_evicted_subscribers_total 1\n")
                    .contains("\ntorc_proxy_rejected_subscribers_total 1\n");
        }
    }
}
