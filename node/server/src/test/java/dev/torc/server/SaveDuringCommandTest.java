package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.commands.call.ServerState;
import dev.torc.peers.Large;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Event loops copy the records of a snapshot. While they are busy, the saving thread does. */
@Timeout(60)
class SaveDuringCommandTest extends PersistenceFixture {
    @Large
    @Test
    void aSaveGetsOnWhileTheOnlyLoopIsInALongCommand() throws Exception {
        try (RunningServer server = start(SNAPSHOT, "event-loops 1", "snapshot-max-rate 10kb");
                TestClient client = server.connect()) {
            client.ask("debug populate 100000 key 100");
            assertThat(client.ask("bgsave")).startsWith("+");
            ServerState state = server.server().state();
            CompletableFuture<Boolean> busy = new CompletableFuture<>();
            CompletableFuture<Boolean> over = new CompletableFuture<>();
            state.clients().all().iterator().next().connection().onLoop(() -> {
                busy.complete(true);
                over.join();
            });
            try {
                busy.get();
                Path dump = directory.resolve("dump.rdb");
                assertThat(dump).doesNotExist();
                assertThat(state.settings().set(List.of("snapshot-max-rate", "0"), true))
                        .isNull();
                await().until(() -> Files.exists(dump));
            } finally {
                over.complete(true);
            }
        }
    }
}
