package dev.torc.acceptance.failover;

import static dev.torc.acceptance.TorcProcess.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Large;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that still has replicas starts a full sync of its own, as a deposed primary does after a partition. */
@Large
class ResyncedUpstreamTest {
    @TempDir
    Path home;

    @Test
    void theLogDoesNotBlameTheBacklogForTheClosedLinks() throws Exception {
        try (TorcProcess successor = TorcProcess.server(home, "successor").start(Build.TODAY);
                TorcProcess deposed = TorcProcess.server(home, "deposed").start(Build.TODAY);
                TorcProcess replica = TorcProcess.server(home, "replica").start(Build.TODAY)) {
            successor.call("SET", "owner", "successor");
            deposed.call("SET", "owner", "deposed");
            follow(replica, deposed);
            await("the first sync").until(() -> owner(replica).equals("deposed"));

            follow(deposed, successor);

            await("both full syncs").until(() -> owner(replica).equals("successor"));
            assertThat(deposed.log())
                    .doesNotContain("no longer in the backlog")
                    .contains("The link to replica " + replica.address() + " closed");
        }
    }

    private static void follow(TorcProcess replica, TorcProcess primary) throws Exception {
        replica.call("REPLICAOF", TorcProcess.HOST, Integer.toString(primary.port));
    }

    private static String owner(TorcProcess server) throws Exception {
        return server.call("GET", "owner").text();
    }
}
