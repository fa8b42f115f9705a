package dev.torc.acceptance.failover;

import static dev.torc.acceptance.failover.TestCluster.nodeName;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replication stalls, and then the primary's machine dies. All settings have their defaults. */
@Large
class StalledReplicationTest {
    private static final Duration STALL = Duration.ofMillis(1_500);

    /** A failover takes four seconds on an idle machine. Without a listed replica, managers wait for 30. */
    private static final Duration FAILOVER = Duration.ofSeconds(15);

    static List<Integer> replicas() {
        return Effort.of(List.of(2), List.of(1, 2));
    }

    @ParameterizedTest(name = "{0} replicas")
    @MethodSource("replicas")
    void afterAShortStallAReplicaTakesOverWithEveryWrite(int replicas, @TempDir Path home) throws Exception {
        try (TestCluster cluster = new TestCluster(home, replicas, true);
                UniqueWrites writes = new UniqueWrites(cluster, UniqueWrites.SHORT_TIMEOUT_MS)) {
            writes.awaitSuccessAfter(System.nanoTime());
            List<Integer> members = cluster.members(0);
            stall(cluster, members);
            Thread.sleep(STALL);
            loseMachine(cluster, members.getFirst());

            long lostNs = System.nanoTime();
            writes.awaitSuccessAfter(lostNs);
            Duration pause = Duration.ofNanos(System.nanoTime() - lostNs);
            System.out.println("Writes resumed " + pause.toMillis() + " ms after the machine was lost");
            assertThat(pause).isLessThan(FAILOVER);
            assertThat(writes.stopAndFindLost(cluster)).isEmpty();
        }
    }

    @Test
    void afterALongStallOnlyTheOperatorPromotesTheReplica(@TempDir Path home) throws Exception {
        try (TestCluster cluster = new TestCluster(home, 1, true)) {
            List<Integer> members = cluster.members(0);
            TestCluster.await("a write is confirmed")
                    .until(() -> !cluster.node(members.getFirst())
                            .call("HSET", "key", "field", "old")
                            .isError());
            stall(cluster, members);
            TestCluster.await("the primary continues alone").until(() -> !cluster.listsReplica("shard-1"));
            long epoch = cluster.epoch();
            loseMachine(cluster, members.getFirst());

            TestCluster.await("the managers ask for a decision")
                    .until(() -> cluster.manager().log().contains("torc cluster continue shard-1"));
            assertThat(cluster.epoch()).isEqualTo(epoch);
            assertThat(cluster.operate("status")).containsSubsequence("NEEDS A DECISION", "cluster continue shard-1");

            String output = cluster.operate("continue", "shard-1");
            assertThat(cluster.primary()).as(output).isEqualTo(members.getLast());
            TestCluster.await("the replica serves what it has")
                    .until(() -> cluster.node(members.getLast())
                            .call("HGET", "key", "field")
                            .text()
                            .equals("old"));
        }
    }

    private static void stall(TestCluster cluster, List<Integer> members) {
        for (int replica : members.subList(1, members.size())) {
            cluster.network().cut(nodeName(members.getFirst()), nodeName(replica));
        }
    }

    /** A dead machine neither answers nor refuses connections. */
    private static void loseMachine(TestCluster cluster, int node) {
        cluster.cut(node, true);
        cluster.node(node).pause();
    }
}
