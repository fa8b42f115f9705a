package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Clients on several event loops take more leases than there is room for, and reconnect again and again. */
@Large
class GreedyLoadersTest {
    private static final String LONG = "x".repeat(20_000);

    private static String lease(TestClient client, String key) throws IOException {
        assertThat(client.ask("fetch " + key + " lease 600000")).isEqualTo("*2");
        assertThat(client.reply()).isEqualTo("$-1");
        return client.reply();
    }

    private static void flood(RunningServer server, String prefix) {
        for (int round = 0; round < 10; round++) {
            try (TestClient client = server.connect()) {
                for (int i = 0; i < 300; i++) {
                    lease(client, prefix + round + ":" + i + LONG);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Test
    void aModestClientStoresUnderEachOfItsLeases() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient modest = server.connect()) {
            String first = lease(modest, "first");
            List<CompletableFuture<Void>> floods = Stream.of("a", "b", "{one}")
                    .map(prefix -> CompletableFuture.runAsync(() -> flood(server, prefix), Thread::startVirtualThread))
                    .toList();

            for (int i = 0; i < 100_000 && !floods.stream().allMatch(CompletableFuture::isDone); i++) {
                assertThat(modest.ask("set mine" + i + " v lease " + lease(modest, "mine" + i)))
                        .isEqualTo("+OK");
            }

            floods.forEach(CompletableFuture::join);
            assertThat(modest.ask("set " + LONG + LONG + " v lease " + lease(modest, LONG + LONG)))
                    .isEqualTo("+OK");
            assertThat(modest.ask("set first v lease " + first)).isEqualTo("+OK");
            assertThat(Long.parseLong(modest.info("evicted_leases"))).isGreaterThan(5_000);
            modest.ask("config resetstat");
            assertThat(modest.info("evicted_leases")).isEqualTo("0");
        }
    }
}
