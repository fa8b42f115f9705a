package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes get SHUTDOWN or SIGTERM while clients write. */
@Large
class StoppedNodesTest {
    @Nightly
    @Test
    void aPrimaryHandsOverBeforeItStops(@TempDir Path home) throws Exception {
        try (TestCluster cluster = TestCluster.calm(home, 1, 1)) {
            for (boolean bySignal : new boolean[] {true, false}) {
                int old = cluster.primary();
                TorcProcess node = cluster.node(old);
                try (UniqueWrites writes = new UniqueWrites(cluster);
                        RespConnection operator = cluster.connect(old)) {
                    writes.awaitSuccessAfter(System.nanoTime());
                    if (bySignal) {
                        node.stop();
                    } else {
                        operator.send("SHUTDOWN\r\n");
                    }
                    assertThat(node.awaitExit()).isZero();
                    assertThat(node.log())
                            .containsSubsequence("Another node has taken over as primary", "Torc has stopped");
                    assertThat(cluster.primary()).isNotEqualTo(old);
                    writes.awaitSuccessAfter(System.nanoTime());
                    assertThat(writes.stopAndFindLost(cluster)).isEmpty();
                }
                cluster.startNode(old);
                cluster.awaitEqualData();
            }
        }
    }

    @Test
    void aPrimaryHandsOverWhenItsLaggingReplicaHasCaughtUp(@TempDir Path home) throws Exception {
        try (TestCluster cluster = new TestCluster(home, 1, true, "--shutdown-timeout", "600")) {
            cluster.useNodeTimeout(6 * TestCluster.CALM_MS);
            int old = cluster.primary();
            int replica = cluster.members(0).getLast();
            TorcProcess node = cluster.node(old);
            cluster.network().cut(TestCluster.nodeName(old), TestCluster.nodeName(replica));
            try (RespConnection client = cluster.connect(old)) {
                client.expect("SET", "fill", "value");
                client.send("SHUTDOWN\r\n");
                TorcProcess.await("the shutdown waits")
                        .until(() -> !node.info("shutdown_in_milliseconds").isEmpty());
                cluster.network().heal();
                assertThat(node.awaitExit()).isZero();
            }
            assertThat(node.log()).contains("Another node has taken over as primary");
            assertThat(cluster.node(replica).call("GET", "fill").text()).isEqualTo("value");
        }
    }

    @Test
    void writesDoNotWaitForAReplicasLastSnapshot(@TempDir Path home) throws Exception {
        try (TestCluster cluster = new TestCluster(home, 1, false)) {
            cluster.useNodeTimeout(6 * TestCluster.CALM_MS);
            TorcProcess primary = cluster.node(cluster.primary());
            TorcProcess replica = cluster.node(cluster.members(0).getLast());
            try (RespConnection client = primary.connect();
                    RespConnection operator = replica.connect()) {
                client.expect("SETRANGE", "large", "5000000", "value");
                operator.expect("CONFIG", "SET", "snapshot-max-rate", "10kb", "rdbcompression", "no");
                operator.send("SHUTDOWN SAVE\r\n");
                TorcProcess.await("the replica saves").until(() -> replica.log().contains("Saving the last snapshot"));
                for (int i = 1; i <= 100; i++) {
                    assertThat(client.call("INCR", "counter").text()).isEqualTo("" + i);
                }
                assertThat(replica.isRunning()).isTrue();
            }
        }
    }
}
