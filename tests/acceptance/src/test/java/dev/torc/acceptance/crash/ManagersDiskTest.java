package dev.torc.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.EmbeddedZooKeeper;
import dev.torc.coordination.Managers;
import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The only manager's disk is full for a while. */
@Large
@Timeout(300)
class ManagersDiskTest {
    private static final String FILES = "version-2";

    /** More than the room that a file has in its last page. */
    private static final byte[] VALUE = new byte[10_000];

    private static String address() throws IOException {
        return "127.0.0.1:" + FreePort.find() + ":" + FreePort.find() + ":" + FreePort.find();
    }

    private static ZooKeeperCoordination connect(String address) {
        String server = address.substring(0, address.indexOf(':', address.indexOf(':') + 1));
        return new ZooKeeperCoordination(CoordinationSettings.open(server, "torc"), Runnable::run);
    }

    private static Outcome create(ZooKeeperCoordination coordination, String path) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        coordination.commit(List.of(new Change.Create(path, VALUE)), outcome::complete);
        return outcome.join();
    }

    private static boolean exists(ZooKeeperCoordination coordination, String path) {
        CompletableFuture<Boolean> found = new CompletableFuture<>();
        coordination.read(path, (outcome, value) -> found.complete(outcome == Outcome.DONE && value != null));
        return found.join();
    }

    @Test
    void whatIsConfirmedAfterwardsOutlivesACrash(@TempDir Path directory) throws IOException {
        Programs.require("unshare", "util-linux");
        Path copy = Files.createDirectories(directory.resolve("copy").resolve(FILES));
        String address = address();
        try (SmallDisk disk = SmallDisk.mount(Files.createDirectory(directory.resolve("disk")), 8)) {
            assumeTrue(disk.isMounted(), "no tmpfs can be mounted here");
            Queue<String> failures = new ConcurrentLinkedQueue<>();
            try (EmbeddedZooKeeper server =
                            EmbeddedZooKeeper.start(1, Managers.parse(address), disk.path(), null, failures::add);
                    ZooKeeperCoordination coordination = connect(address)) {
                Duration patience = Duration.ofSeconds(60);
                await().atMost(patience).until(() -> create(coordination, "/before") == Outcome.DONE);
                disk.fill(Long.MAX_VALUE);
                assertThat(create(coordination, "/meanwhile")).isEqualTo(Outcome.UNKNOWN);
                await().atMost(patience).until(() -> !failures.isEmpty());
                assertThat(failures.peek()).contains("cannot be written: No space left on device");
                disk.empty();
                await().atMost(patience).until(() -> create(coordination, "/afterwards") == Outcome.DONE);
                assertThat(server.isLeader()).isTrue();
                try (DirectoryStream<Path> files =
                        Files.newDirectoryStream(disk.path().resolve(FILES))) {
                    for (Path file : files) { // as a crash would leave them
                        Files.copy(file, copy.resolve(file.getFileName().toString()));
                    }
                }
            }
        }
        String next = address();
        try (EmbeddedZooKeeper server =
                        EmbeddedZooKeeper.start(1, Managers.parse(next), copy.getParent(), null, reason -> {});
                ZooKeeperCoordination coordination = connect(next)) {
            await().atMost(Duration.ofSeconds(60)).until(() -> exists(coordination, "/before"));
            assertThat(exists(coordination, "/afterwards")).isTrue();
            assertThat(server.isLeader()).isTrue();
        }
    }
}
