package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.topology.SharedSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One cluster with default settings has one fault after the other. No acknowledged write may ever be missing. */
@Large
class ClusterFaultsTest {
    private static final int NODES = 3;
    private static final int STALE = 50;

    @TempDir
    private static Path home;

    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = new TestCluster(home, NODES - 1, false);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** All copies are the same, and have everything that was acknowledged. */
    private static void assertNothingLost(UniqueWrites writes) throws Exception {
        writes.awaitSuccessAfter(System.nanoTime());
        assertThat(writes.stopAndFindLost(cluster)).as("acknowledged, and lost").isEmpty();
        cluster.awaitEqualData();
    }

    @Test
    void writesGoOnWhenThePrimaryIsKilled() throws Exception {
        cluster.useNodeTimeout(SharedSettings.DEFAULT_TIMEOUT_MILLIS);
        int killed = cluster.primary();
        try (UniqueWrites writes = new UniqueWrites(cluster)) {
            writes.awaitSuccessAfter(System.nanoTime());
            cluster.node(killed).kill();
            writes.awaitSuccessAfter(System.nanoTime());
            assertThat(cluster.primary()).isNotEqualTo(killed);
            cluster.startNode(killed);
            cluster.awaitComplete();
            assertNothingLost(writes);
        }
    }

    /** The stop lasts until the manager suspects the primary. The simulation's FailoverTest has exact times. */
    @Nightly
    @Test
    void aShortStopReplacesNobody() throws Exception {
        cluster.useNodeTimeout(TestCluster.CALM_MS);
        int primary = cluster.primary();
        long epoch = cluster.epoch();
        try (UniqueWrites writes = new UniqueWrites(cluster)) {
            writes.awaitSuccessAfter(System.nanoTime());
            Path log = home.resolve(TestCluster.managerName(0) + ".log");
            int before = Files.readString(log).length();
            cluster.node(primary).pause();
            try {
                TestCluster.await("the primary is suspected")
                        .until(() -> Files.readString(log).indexOf(" is SUSPECTED", before) >= 0);
            } finally {
                cluster.node(primary).resume();
            }
            writes.awaitSuccessAfter(System.nanoTime());
            assertThat(cluster.epoch()).isEqualTo(epoch);
            assertNothingLost(writes);
        }
    }

    @Test
    void aReplacedPrimaryAcknowledgesNothingWhenItWakesUp() throws Exception {
        cluster.useNodeTimeout(SharedSettings.DEFAULT_TIMEOUT_MILLIS);
        int stopped = cluster.primary();
        try (UniqueWrites writes = new UniqueWrites(cluster, UniqueWrites.SHORT_TIMEOUT_MS);
                RespConnection waiting = cluster.connect(stopped)) {
            writes.awaitSuccessAfter(System.nanoTime());
            cluster.node(stopped).pause();
            waiting.send("SET stale 1\r\n".repeat(STALE)); // they lie in its socket until it wakes up
            writes.awaitSuccessAfter(System.nanoTime());
            assertThat(cluster.primary()).isNotEqualTo(stopped);
            cluster.node(stopped).resume();
            for (int i = 0; i < STALE; i++) {
                assertThat(waiting.read().kind()).isNotEqualTo('+');
            }
            assertNothingLost(writes);
        }
    }

    @Test
    void serversOnCopiedDirectoriesHarmNobody() throws Exception {
        cluster.useNodeTimeout(TestCluster.CALM_MS);
        int primary = cluster.primary();
        long epoch = cluster.epoch();
        try (UniqueWrites writes = new UniqueWrites(cluster)) {
            writes.awaitSuccessAfter(System.nanoTime());
            try (TestCluster.Copy first = cluster.startCopy(primary);
                    TestCluster.Copy second = cluster.startCopy((primary + 1) % NODES)) {
                for (TestCluster.Copy copy : List.of(first, second)) {
                    TestCluster.await("the copy says what it is")
                            .until(() -> Files.readString(copy.log()).contains("directory is a copy"));
                    try (RespConnection client = new RespConnection(TestCluster.HOST, copy.port())) {
                        for (List<String> command : List.of(List.of("SET", "copy", "1"), List.of("GET", "copy"))) {
                            assertThat(client.call(command.toArray(String[]::new))
                                            .text())
                                    .containsPattern("^(CLUSTERDOWN|MOVED) ");
                        }
                    }
                }
                writes.awaitSuccessAfter(System.nanoTime());
            }
            assertThat(cluster.epoch()).isEqualTo(epoch);
            assertThat(writes.errors()).isEmpty();
            assertNothingLost(writes);
        }
    }

    @Test
    void aPlannedFailoverLosesNothingAndLeavesNoOutcomeOpen() throws Exception {
        cluster.useNodeTimeout(TestCluster.CALM_MS);
        int before = cluster.primary();
        try (UniqueWrites writes = new UniqueWrites(cluster)) {
            writes.awaitSuccessAfter(System.nanoTime());
            cluster.failOver();
            assertThat(cluster.primary()).isNotEqualTo(before);
            assertNothingLost(writes);
            // Mostly there is no error at all (docs/reliability/REPORT.md counts them); this one says that nothing was
            // executed.
            assertThat(writes.errors().keySet()).isSubsetOf("CLUSTERDOWN");
            assertThat(writes.unknown()).isZero();
        }
    }

    /** The simulation's ReadsTest shows the same for a minute, with clocks that never stall. */
    @Nightly
    @Test
    void withoutManagersReadsGoOnAndWritesWaitForThem() throws Exception {
        cluster.useNodeTimeout(SharedSettings.DEFAULT_TIMEOUT_MILLIS);
        int primary = cluster.primary();
        long epoch = cluster.epoch();
        try (UniqueWrites writes = new UniqueWrites(cluster);
                RespConnection writer = cluster.connect(primary)) {
            writes.awaitSuccessAfter(System.nanoTime());
            TestCluster.await("a write")
                    .until(() -> !writer.call("SET", "read", "me").isError());
            try (SteadyReads reads = new SteadyReads(cluster, primary, "read", "me")) {
                cluster.manager().kill();
                TestCluster.await("writes are refused").until(() -> isRefused(primary));
                long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);
                while (System.nanoTime() - end < 0) {
                    long before = reads.answered();
                    TestCluster.await("more reads").until(() -> reads.answered() > before);
                    assertThat(isRefused(primary)).isTrue();
                }
                assertThat(reads.stopAndFindWrong()).isEmpty();
            }
            cluster.startManager();
            writes.awaitSuccessAfter(System.nanoTime());
            assertThat(cluster.epoch()).isEqualTo(epoch);
            assertNothingLost(writes);
        }
    }

    /** Whether a write gets an error that says that it was not made. */
    private static boolean isRefused(int node) throws Exception {
        try (RespConnection connection = cluster.connect(node)) {
            return connection.call("SET", "write", "me").text().startsWith("CLUSTERDOWN");
        }
    }

    @Nightly
    @Test
    void everythingComesBackAfterAllProcessesWereKilled() throws Exception {
        cluster.useNodeTimeout(SharedSettings.DEFAULT_TIMEOUT_MILLIS);
        try (UniqueWrites writes = new UniqueWrites(cluster)) {
            writes.awaitSuccessAfter(System.nanoTime());
            cluster.manager().kill();
            for (int node = 0; node < NODES; node++) {
                cluster.node(node).kill();
            }
            cluster.startManager();
            for (int node = 0; node < NODES; node++) {
                cluster.startNode(node);
            }
            cluster.awaitComplete();
            assertNothingLost(writes);
        }
    }
}
