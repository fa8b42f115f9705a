package dev.torc.coordination;

import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.SilentNetwork;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class SilentConnectionsTest {
    @Test
    void serversAndClientsReplaceConnectionsThatStaySilent(@TempDir Path folder) throws Exception {
        SilentNetwork.play(ForgottenConnections.class, folder);
    }

    /** TCP alone would notice the loss of these connections after a quarter of an hour. */
    public static final class ForgottenConnections implements SilentNetwork.Scene {
        private final AtomicInteger commits = new AtomicInteger();

        @Override
        public void play(SilentNetwork network, Path folder) throws Exception {
            try (Ensemble ensemble = new Ensemble(3, folder, null);
                    ZooKeeperCoordination client = new ZooKeeperCoordination(
                            CoordinationSettings.open(ensemble.servers(), "shop"), Runnable::run)) {
                awaitCommit(client);
                network.forgetConnections();
                awaitCommit(client);
            }
        }

        private void awaitCommit(ZooKeeperCoordination client) {
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                CompletableFuture<Outcome> outcome = new CompletableFuture<>();
                Change change = new Change.Create("/" + commits.incrementAndGet(), new byte[0]);
                client.commit(List.of(change), outcome::complete);
                return outcome.get() == Outcome.DONE;
            });
        }
    }
}
