package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.crash.SmallDisk;
import dev.torc.acceptance.failover.TestCluster.Shape;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import dev.torc.topology.Coordination.Change;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes whose disks are full. */
@Large
class FullDisksTest {
    /** A primary with a full disk would refuse every write, though its replica could take them. */
    @Test
    void aPrimaryHandsOver(@TempDir Path home) throws Exception {
        Programs.require("unshare", "util-linux");
        try (TestCluster cluster = new TestCluster(home, new Shape(1, 1, 1, false, true))) {
            assumeTrue(cluster.disk(0).isMounted(), "no tmpfs can be mounted here");
            int full = cluster.primary();
            cluster.disk(full).fill(Long.MAX_VALUE);
            try (RespConnection client = cluster.connect(full)) {
                String value = "x".repeat(1 << 20);
                TestCluster.await("a write is refused")
                        .until(() -> !client.call("SET", "key", value).text().equals("OK"));
            }
            TestCluster.await("the replica leads").ignoreExceptions().until(() -> cluster.primary() != full);
            TestCluster.await("it takes writes").ignoreExceptions().until(() -> {
                try (RespConnection client = cluster.connect(1 - full)) {
                    return client.call("SET", "key", "1").text().equals("OK");
                }
            });
            cluster.disk(full).empty();
            cluster.awaitComplete();
        }
    }

    /** A manager that stayed without its ZooKeeper would be missed only when the next one fails. */
    @Test
    void aManagerEndsAndRunsAgainWhenThereIsRoom(@TempDir Path home) throws Exception {
        Programs.require("unshare", "util-linux");
        try (SmallDisk disk = SmallDisk.mount(Files.createDirectory(home.resolve("disk")), 8)) {
            assumeTrue(disk.isMounted(), "no tmpfs can be mounted here");
            Path log = home.resolve("log");
            String server = "127.0.0.1:" + FreePort.find();
            String address = server + ":" + FreePort.find() + ":" + FreePort.find();
            List<String> arguments = List.of(
                    "manager", "--managers", address, "--dir", disk.path().toString());
            try (TorcProcess manager = TorcProcess.launched(log, arguments)) {
                TestCluster.await("the manager is active")
                        .until(() -> Files.readString(log).contains("this manager is active"));
                disk.fill(Long.MAX_VALUE);
                try (ZooKeeperCoordination client =
                        new ZooKeeperCoordination(CoordinationSettings.open(server, "torc"), Runnable::run)) {
                    // An idle manager would need half a minute to fill the last page of its file.
                    List<Change> large = List.of(new Change.Create("/large", new byte[10_000]));
                    TestCluster.await("it ends").until(() -> {
                        client.commit(large, _ -> {});
                        return !manager.isRunning();
                    });
                }
                assertThat(Files.readString(log)).contains("No space left on device. This manager is exiting");
                long lines = Files.readAllLines(log).size();

                manager.restart(arguments);
                TestCluster.await("it does not start").until(() -> !manager.isRunning());
                assertThat(Files.readAllLines(log)).hasSizeLessThan((int) lines + 10);

                disk.empty();
                Files.delete(log);
                manager.restart(arguments);
                TestCluster.await("it is active again")
                        .ignoreExceptions()
                        .until(() -> Files.readString(log).contains("this manager is active"));
            }
        }
    }
}
