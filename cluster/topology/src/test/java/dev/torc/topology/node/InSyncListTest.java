package dev.torc.topology.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.ShardControl.ReplicaProgress;
import java.util.List;
import org.junit.jupiter.api.Test;

class InSyncListTest {
    private static final long MS = 1_000_000;
    private static final long NOW = 100_000 * MS;

    private static ReplicaProgress replica(String process, long lagMillis) {
        return new ReplicaProgress(process, 100, NOW - lagMillis * MS, NOW);
    }

    private static InSyncList list(int acks, String... listed) {
        return new InSyncList(1000 * MS, acks, List.of(listed), NOW);
    }

    @Test
    void aNewReplicaCountsFromBeforeItIsListed() {
        InSyncList list = list(1);
        list.observe(List.of(replica("b.1", 0)), process -> true, 0, NOW);
        assertThat(list.wantsChange()).isTrue();
        assertThat(list.ask()).containsExactly("b.1");
        assertThat(list.required()).containsExactly("b.1");
        assertThat(list.deadlineNanos())
                .as("nothing is acknowledged by a list that is yet to be committed")
                .isZero();
        list.committed(List.of("b.1"), 1);
        assertThat(list.deadlineNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aRemovedReplicaCountsUntilItsRemovalIsCommitted() {
        InSyncList list = list(1, "b.1", "c.1");
        list.observe(List.of(replica("b.1", 0), replica("c.1", 900)), process -> true, 0, NOW);
        assertThat(list.ask()).containsExactly("b.1");
        assertThat(list.required()).containsExactly("b.1", "c.1");
        list.committed(List.of("b.1"), 1);
        assertThat(list.required()).containsExactly("b.1");
    }

    @Test
    void writesWaitForMoreReplicasAtOnceAndForFewerWhenTheLeaseSaysSo() {
        InSyncList list = list(0, "b.1");
        list.want(1);
        assertThat(list.required()).containsExactly("b.1");
        assertThat(list.wantsChange()).isTrue();
        list.committed(List.of("b.1"), 1);
        assertThat(list.wantsChange()).isFalse();

        list.want(0);
        assertThat(list.required()).containsExactly("b.1");
        assertThat(list.wantsChange()).isTrue();
        list.committed(List.of("b.1"), 1); // an earlier renewal
        assertThat(list.required()).containsExactly("b.1");
        list.committed(List.of("b.1"), 0);
        assertThat(list.required()).isEmpty();
        assertThat(list.wantsChange()).isFalse();
    }

    @Test
    void repliesWaitForAReplicaThatLagsTooLong() {
        InSyncList list = list(0, "b.1", "c.1");
        list.observe(List.of(replica("b.1", 10), replica("c.1", 700)), process -> true, 0, NOW);
        assertThat(list.wantsChange()).isFalse();
        assertThat(list.deadlineNanos()).isEqualTo(NOW + 300 * MS);
        assertThat(list.required()).as("but for none that keeps up").isEmpty();
    }

    @Test
    void aNewPrimaryWaitsForReplicasThatItHasNotHeardOf() {
        InSyncList list = list(0, "b.1");
        list.observe(List.of(), process -> true, 0, NOW + 100 * MS);
        assertThat(list.deadlineNanos()).isZero();
        list.observe(List.of(), process -> true, 0, NOW + 800 * MS);
        assertThat(list.ask()).isEmpty();
    }

    @Test
    void theListNeverGetsShorterThanTheRequiredNumberOfReplicas() {
        InSyncList list = list(1, "b.1");
        list.observe(List.of(), process -> true, 0, NOW + 5000 * MS);
        assertThat(list.wantsChange()).isFalse();

        list.observe(List.of(replica("b.2", 0)), process -> true, 0, NOW + 5000 * MS);
        assertThat(list.wantsChange()).as("the lagging one").isFalse();
        list.observe(List.of(replica("b.2", -5000)), process -> true, 0, NOW + 5000 * MS);
        assertThat(list.ask()).as("the node's next process takes its place").containsExactly("b.2");
    }

    @Test
    void onlyMembersOfTheShardAreListed() {
        InSyncList list = list(0);
        list.observe(List.of(replica("stranger.1", 0)), process -> false, 0, NOW);
        assertThat(list.wantsChange()).isFalse();
    }
}
