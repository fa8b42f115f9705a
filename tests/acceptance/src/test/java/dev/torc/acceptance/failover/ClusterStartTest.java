package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.failover.TestCluster.Shape;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a cluster and its clients have after processes were started again. */
@Large
class ClusterStartTest {
    private static final int KEYS = 150;

    /** {@code key-load-delay} in microseconds: together 15 s, and the managers wait for 10 s. */
    private static final String DELAY = "100000";

    /** Managers that took the nodes for lost would go on without data. */
    @Test
    void aClusterWhoseNodesLoadForLongKeepsItsData(@TempDir Path home) throws Exception {
        List<String> managers = List.of("--node-timeout", "1000", "--lost-data", "empty");
        // Both nodes are killed, so each write must be in their files before its reply.
        List<String> nodes = List.of("--min-replicas-to-ack", "1", "--appendfsync", "always");
        try (TestCluster cluster = new TestCluster(home, new Shape(1, 1, 1, false, false), managers, nodes)) {
            int primary = cluster.primary();
            try (PatientClient client = new PatientClient(cluster.clientPorts(), 1)) {
                for (int key = 0; key < KEYS; key++) {
                    client.set("key-" + key, "1");
                }
            }
            cluster.node(0).kill();
            cluster.node(1).kill();
            cluster.startNode(primary, "--key-load-delay", DELAY);
            cluster.startNode(1 - primary, "--key-load-delay", DELAY);
            TestCluster.await("the nodes say that they load").ignoreExceptions().until(() -> {
                ClusterReport report = cluster.report();
                return report.topology().nodes().stream().allMatch(node -> report.state(node) == NodeState.LOADING);
            });
            cluster.awaitComplete();
            assertThat(cluster.size()).isEqualTo(KEYS);
        }
    }

    @Test
    void aNewClusterKeepsKeysThatAreOnlyInAServersJournal(@TempDir Path home) throws Exception {
        try (TorcProcess server = TorcProcess.server(home, TestCluster.nodeName(1), "--appendonly", "yes")
                        .start(Build.TODAY);
                RespConnection client = server.connect()) {
            client.expect("INCR", "counter");
            server.kill();
        }
        try (TestCluster cluster = new TestCluster(home, 1, false)) {
            assertThat(cluster.node(1).log()).contains("This directory has 1 key");
            assertThat(cluster.size()).isEqualTo(1);
        }
    }

    /** Clients end, or drop all their connections, if CLUSTER SLOTS is empty. */
    @Nightly
    @Test
    void aNodeKnowsItsClusterWhileNoManagerRuns(@TempDir Path home) throws Exception {
        try (TestCluster cluster = new TestCluster(home, 1, false)) {
            String before = slots(cluster);
            assertThat(before).contains("16383");
            TestCluster.await("the node has stored the users of its new cluster")
                    .until(() ->
                            Files.exists(home.resolve(TestCluster.nodeName(0)).resolve("cluster-definitions")));
            cluster.manager().kill();
            cluster.node(0).kill();
            cluster.startNode(0);
            TestCluster.await("the node answers")
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(slots(cluster)).isEqualTo(before));
        }
    }

    @Test
    void theFolderOfANodeIsNotForOthers(@TempDir Path home, @TempDir Path otherHome) throws Exception {
        Path folder = home.resolve(TestCluster.nodeName(0));
        try (TestCluster cluster = new TestCluster(home, 0, false, "--appendfsync", "always");
                TestCluster other = new TestCluster(otherHome, 0, false)) {
            Path log = home.resolve("second.log");
            try (TorcProcess second = TorcProcess.launched(log, server(folder))) {
                TestCluster.await("the second server ends").until(() -> !second.isRunning());
                assertThat(Files.readString(log)).contains("is in use by a running node of a cluster");
            }
            try (PatientClient client = new PatientClient(cluster.clientPorts(), 1)) {
                client.set("key", "1");
            }
            cluster.node(0).kill();
            List<String> arguments = new ArrayList<>(server(folder));
            arguments.addAll(List.of("--cluster-managers", other.managerServers()));
            Path movedLog = home.resolve("moved.log");
            try (TorcProcess moved = TorcProcess.launched(movedLog, arguments)) {
                TestCluster.await("it says what is wrong")
                        .until(() -> Files.readString(movedLog).contains("the data of another cluster"));
                assertThat(other.topology().nodes()).hasSize(1);
                assertThat(moved.isRunning()).isTrue();
                TestCluster.await("the status lists it")
                        .until(() -> other.report().foreignNodes().size() == 1);
            }
            TestCluster.await("the status forgets it")
                    .until(() -> other.report().isComplete());
            cluster.startNode(0);
            cluster.awaitComplete();
            assertThat(cluster.size()).isEqualTo(1);
        }
    }

    private static List<String> server(Path folder) throws Exception {
        return List.of(
                "server",
                "--port",
                Integer.toString(FreePort.find()),
                "--bind",
                "127.0.0.1",
                "--maxmemory",
                "100mb",
                "--appendonly",
                "yes",
                "--dir",
                folder.toString());
    }

    private static String slots(TestCluster cluster) throws Exception {
        try (RespConnection client = cluster.connect(0)) {
            return client.call("CLUSTER", "SLOTS").toString();
        }
    }
}
