package dev.torc.coordination;

import dev.torc.peers.Large;
import dev.torc.topology.Coordination;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/**
 * Torc also works with an ensemble of older ZooKeeper servers. The test stops the only server without ending it, so
 * requests get no answer.
 */
@Large
class DebianServerTest extends ZooKeeperContract {
    private static DebianServer server;

    @BeforeAll
    static void start(@TempDir Path directory) {
        server = new DebianServer(directory);
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    String servers() {
        return server.address();
    }

    /** Only the session's time-out tells of a stopped server. */
    @Override
    protected Coordination connectBeforeLoss() {
        return connectWithUsualTimeout();
    }

    @Override
    protected void loseMajority() {
        server.signal("STOP");
    }

    @Override
    protected void restoreMajority() {
        server.signal("CONT");
    }
}
