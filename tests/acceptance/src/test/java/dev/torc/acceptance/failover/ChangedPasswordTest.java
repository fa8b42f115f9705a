package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.failover.TestCluster.Shape;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The users' password is changed by CONFIG SET, and nobody tells the managers. */
@Large
class ChangedPasswordTest {
    private static final String NEW = "changed";
    private static final Shape SHAPE = new Shape(1, 1, 1, false, false);

    @Test
    void aManagerThatStartsLaterStillReplacesAPrimary(@TempDir Path home) throws Exception {
        try (TestCluster cluster = new TestCluster(home, SHAPE)) {
            changePasswords(cluster, "masterauth", NEW);
            restartManagerAndLosePrimary(cluster);
        }
    }

    /** With {@code cluster-password} nodes do not need {@code masterauth} either. */
    @Test
    void membersOfAClusterLogInByItsOwnSecret(@TempDir Path home) throws Exception {
        Path file = Files.writeString(home.resolve("password"), "tree\n");
        List<String> managers = List.of("--password-file", file.toString());
        List<String> nodes = List.of("--cluster-password", "tree", "--min-replicas-to-ack", "1");
        try (TestCluster cluster = new TestCluster(home, SHAPE, managers, nodes, "tree")) {
            changePasswords(cluster);
            int replica = 1 - cluster.primary();
            cluster.node(replica).kill();
            cluster.startNode(replica, "--requirepass", NEW);
            cluster.awaitComplete();
            restartManagerAndLosePrimary(cluster);
        }
    }

    private static void changePasswords(TestCluster cluster, String... more) throws Exception {
        for (int node = 0; node < SHAPE.nodes(); node++) {
            try (RespConnection client = cluster.connect(node)) {
                if (more.length > 0) {
                    client.expect("CONFIG", "SET", more[0], more[1]);
                }
                client.expect("CONFIG", "SET", "requirepass", NEW);
            }
            try (RespConnection stranger = cluster.connect(node)) {
                assertThat(stranger.call("GET", "key").text()).startsWith("NOAUTH");
                assertThat(stranger.call("AUTH", "torc-cluster", "guess").text())
                        .startsWith("WRONGPASS");
                assertThat(stranger.call("TORC", "ASK", "torc-question 1 hand-over 1 a.1")
                                .text())
                        .startsWith("ERR managers have to log in");
            }
        }
    }

    private static void restartManagerAndLosePrimary(TestCluster cluster) throws Exception {
        int lost = cluster.primary();
        cluster.manager().kill();
        cluster.startManager();
        TestCluster.await("the manager is active")
                .ignoreExceptions()
                .until(() -> cluster.report().isComplete());
        cluster.node(lost).kill();
        TestCluster.await("the replica leads").ignoreExceptions().until(() -> {
            ClusterReport report = cluster.report();
            return cluster.primary() != lost
                    && report.topology().nodes().stream().anyMatch(node -> report.state(node) == NodeState.PRIMARY);
        });
    }
}
