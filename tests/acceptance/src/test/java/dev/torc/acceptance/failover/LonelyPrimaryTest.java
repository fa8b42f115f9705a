package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary has to wait for a replica, and reaches none. */
@Large
class LonelyPrimaryTest {
    @Test
    void itIsReplacedIfTheReplicasLiveAndRefusesWritesIfTheyDoNot(@TempDir Path home) throws Exception {
        try (TestCluster cluster = new TestCluster(home, 2, true, "--min-replicas-to-ack", "1")) {
            awaitWrite(cluster, "before");
            int first = cluster.primary();
            for (int replica : cluster.members(0).subList(1, 3)) {
                cluster.network().cut(TestCluster.nodeName(first), TestCluster.nodeName(replica));
                cluster.network().cut(TestCluster.nodeName(replica), TestCluster.nodeName(first));
            }
            awaitWrite(cluster, "after");
            int second = cluster.primary();
            assertThat(second).isNotEqualTo(first);

            cluster.network().heal();
            cluster.members(0)
                    .subList(1, 3)
                    .forEach(replica -> cluster.node(replica).kill());
            TestCluster.await("the metrics tell")
                    .until(() -> cluster.metrics(second).contains("\ntorc_writes_refused 1"));
            TestCluster.await("writes are refused")
                    .ignoreExceptions()
                    .until(() -> ask(cluster, "INCR", "probe").startsWith("NOREPLICAS"));
            assertThat(ask(cluster, "INCR", "before")).isNotEqualTo("2");
            TestCluster.await("nothing was counted")
                    .untilAsserted(
                            () -> assertThat(ask(cluster, "GET", "before")).isEqualTo("1"));

            assertThat(ask(cluster, "CONFIG", "SET", "min-replicas-to-ack", "0"))
                    .isEqualTo("OK");
            awaitWrite(cluster, "alone");
        }
    }

    private static void awaitWrite(TestCluster cluster, String key) {
        TestCluster.await("a write is acknowledged")
                .ignoreExceptions()
                .until(() -> ask(cluster, "SET", key, "1").equals("OK"));
    }

    private static String ask(TestCluster cluster, String... words) throws IOException {
        try (RespConnection client = cluster.connect(cluster.primary())) {
            return client.call(words).text();
        }
    }
}
