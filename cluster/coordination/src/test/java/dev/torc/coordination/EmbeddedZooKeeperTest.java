package dev.torc.coordination;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.topology.Coordination.Outcome;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.Learner;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class EmbeddedZooKeeperTest {
    @TempDir
    private Path directory;

    @Test
    void serversKeepTheirDataOnOtherPorts() {
        for (int round = 0; round < 2; round++) {
            try (Ensemble ensemble = new Ensemble(3, directory, null);
                    ZooKeeperCoordination client = connect(ensemble)) {
                if (round == 0) {
                    assertThat(Blocking.commit(client, Blocking.create("/kept", "value")))
                            .isEqualTo(Outcome.DONE);
                }
                assertThat(Blocking.read(client, "/kept")).isEqualTo("value");
            }
        }
    }

    @Test
    void theThreadThatPurgesSnapshotsSleeps() {
        try (Ensemble ensemble = new Ensemble(1, directory, null);
                ZooKeeperCoordination client = connect(ensemble)) {
            assertThat(Blocking.commit(client, Blocking.create("/kept", ""))).isEqualTo(Outcome.DONE);
            assertThat(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                    .filteredOn(thread -> thread.getThreadName().equals("PurgeTask"))
                    .isNotEmpty()
                    .allSatisfy(thread -> assertThat(thread.getWaitedCount()).isLessThan(5));
        }
    }

    @Test
    void theSurvivorOfAnEarlierEnsembleRejoinsEmpty() throws IOException {
        try (Ensemble ensemble = new Ensemble(3, directory, null)) {
            CoordinationSettings third =
                    Blocking.patient("127.0.0.1:" + ensemble.managers().get(3).clientPort(), "shop");
            try (ZooKeeperCoordination client = Blocking.connect(third, Runnable::run)) {
                assertThat(Blocking.commit(client, Blocking.create("/old", ""))).isEqualTo(Outcome.DONE);
            }
            List.of(1, 2, 3).forEach(ensemble::stop);
            Path other = Files.createFile(directory.resolve("manager-3/owner"));
            for (int wiped : List.of(1, 2)) {
                Files.move(directory.resolve("manager-" + wiped), directory.resolve("lost-" + wiped));
                ensemble.start(wiped);
            }
            try (ZooKeeperCoordination client = connect(ensemble)) {
                assertThat(Blocking.commit(client, Blocking.create("/new", ""))).isEqualTo(Outcome.DONE);
            }

            ensemble.start(3);

            try (ZooKeeperCoordination client = Blocking.connect(third, Runnable::run)) {
                assertThat(Blocking.read(client, "/new")).isNotNull();
                assertThat(Blocking.read(client, "/old")).isNull();
            }
            assertThat(directory.resolve("manager-3/outvoted")).isNotEmptyDirectory();
            assertThat(other).exists();
        }
    }

    @Test
    void aDamagedLogIsNamedWithItsRemedy() throws IOException {
        try (Ensemble ensemble = new Ensemble(1, directory, null);
                ZooKeeperCoordination client = connect(ensemble)) {
            assertThat(Blocking.commit(client, Blocking.create("/kept", "intact")))
                    .isEqualTo(Outcome.DONE);
        }
        try (Stream<Path> files = Files.walk(directory)) {
            Path log = files.filter(file -> file.getFileName().toString().startsWith("log."))
                    .findFirst()
                    .orElseThrow();
            Files.writeString(log, Files.readString(log, ISO_8859_1).replace("intact", "broken"), ISO_8859_1);

            assertThatThrownBy(() -> new Ensemble(1, directory, null))
                    .hasMessageContainingAll(log + " is damaged", "away and start");
        }
    }

    @Test
    void oldSnapshotsArePurged() throws IOException {
        File data = Files.createDirectory(directory.resolve("manager-1")).toFile();
        FileTxnSnapLog files = new FileTxnSnapLog(data, data);
        DataTree tree = new DataTree();
        for (long change = 1; change <= 6; change++) {
            tree.lastProcessedZxid = change;
            files.save(tree, new ConcurrentHashMap<>(), true);
        }
        files.close();
        try (Ensemble _ = new Ensemble(1, directory, null)) {
            Awaitility.await("the purge")
                    .untilAsserted(() -> assertThat(files.getSnapDir().list())
                            .contains("snapshot.5", "snapshot.6")
                            .doesNotContain("snapshot.1", "snapshot.2", "snapshot.3"));
        }
    }

    /** ZooKeeper reads these settings only when it loads the classes, and ignores unknown names. */
    @Test
    void serversCloseTheirLinksInTheBackground() {
        try (Ensemble _ = new Ensemble(1, directory, null)) {
            assertThat(Learner.closeSocketAsync).isTrue();
            assertThat(LearnerHandler.closeSocketAsync).isTrue();
        }
    }

    @Test
    void aStoppedLeaderIsReplaced() {
        try (Ensemble ensemble = new Ensemble(3, directory, null);
                ZooKeeperCoordination client = connect(ensemble)) {
            int first = ensemble.leader();
            ensemble.stop(first);

            Awaitility.await("another leader").until(() -> ensemble.leader() > 0);
            // A commit on the connection that is about to break has an unknown outcome.
            Awaitility.await("a commit")
                    .until(
                            () -> Blocking.commit(client, Blocking.create("/after", "")),
                            Set.of(Outcome.DONE, Outcome.CONFLICT)::contains);
            assertThat(Blocking.read(client, "/after")).isNotNull();
        }
    }

    @Test
    void saysWhichPortOrDirectoryIsTaken() {
        try (Ensemble ensemble = new Ensemble(1, directory, null)) {
            Managers managers = ensemble.managers();
            Path taken = directory.resolve("manager-1");
            int port = managers.get(1).clientPort();

            assertThatThrownBy(
                            () -> EmbeddedZooKeeper.start(1, managers, directory.resolve("other"), null, reason -> {}))
                    .hasMessageStartingWith("cannot listen on port " + port + " of manager 127.0.0.1: ");
            assertThatThrownBy(() -> EmbeddedZooKeeper.start(1, Ensemble.onFreePorts(1), taken, null, reason -> {}))
                    .hasMessage(taken + " is in use by another manager");
        }
        assertThatThrownBy(() -> EmbeddedZooKeeper.start(
                        2, Ensemble.onFreePorts(2), directory.resolve("manager-1"), null, reason -> {}))
                .hasMessageEndingWith(" belongs to manager 1, not 2");
    }

    private static ZooKeeperCoordination connect(Ensemble ensemble) {
        return Blocking.connect(Blocking.patient(ensemble.servers(), "shop"), Runnable::run);
    }
}
