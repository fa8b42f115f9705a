package dev.torc.coordination;

import dev.torc.peers.Large;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract with three servers. Before every third test, the stopped server comes back with old data and the next
 * one stops, even if it is the leader.
 */
@Large
class ThreeServersTest extends ZooKeeperContract {
    private static Ensemble ensemble;
    private static int stopped = 3;
    private static int tests;

    @BeforeAll
    static void start(@TempDir Path directory) {
        ensemble = new Ensemble(3, directory, null);
        ensemble.stop(stopped);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @BeforeEach
    void stopAnother() {
        if (++tests % 3 != 0) {
            return;
        }
        ensemble.start(stopped);
        stopped = next(stopped);
        ensemble.stop(stopped);
    }

    private static int next(int id) {
        return id % 3 + 1;
    }

    @Override
    String servers() {
        return ensemble.servers();
    }

    @Override
    protected void loseMajority() {
        ensemble.stop(next(stopped));
    }

    @Override
    protected void restoreMajority() {
        ensemble.start(next(stopped));
    }
}
