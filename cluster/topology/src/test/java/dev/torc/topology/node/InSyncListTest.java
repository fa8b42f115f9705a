package dev.torc.topology.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.ShardControl.ReplicaProgress;
import dev.torc.topology.Timing;
import java.util.List;
import java.util.stream.Stream;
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

    /** Returns the list that is wanted at a time, if no replica has confirmed anything since {@link #NOW}. */
    private static List<String> wantedAfter(long millis, InSyncList list, String... connected) {
        List<ReplicaProgress> stalled =
                Stream.of(connected).map(process -> replica(process, 0)).toList();
        list.observe(stalled, process -> true, NOW + millis * MS);
        return list.ask();
    }

    @Test
    void aNewReplicaIsListedOnlyWithAllThatWasWrittenBeforeItCounted() {
        InSyncList list = list(0);
        list.observe(List.of(replica("b.1", 100)), process -> true, NOW);
        assertThat(list.counted()).containsExactly("b.1");
        list.countFrom(101);
        list.observe(List.of(replica("b.1", 100)), process -> true, NOW);
        assertThat(list.wantsChange()).isFalse();

        list.countFrom(200);
        list.observe(List.of(new ReplicaProgress("b.1", 101, NOW, NOW)), process -> true, NOW);
        assertThat(list.ask()).containsExactly("b.1");
    }

    @Test
    void aNewReplicaThatStallsStopsCountingWithoutACommit() {
        InSyncList list = list(0);
        wantedAfter(0, list, "b.1");
        list.countFrom(101);
        assertThat(wantedAfter(300, list, "b.1")).isEmpty();
        assertThat(list.counted()).isEmpty();
    }

    @Test
    void theLastReplicaStaysForTheNodeTimeoutAndDelaysNoFill() {
        InSyncList list = list(0, "b.1");
        assertThat(wantedAfter(2900, list, "b.1")).containsExactly("b.1");
        assertThat(list.deadlineNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(wantedAfter(3100, list, "b.1")).isEmpty();
    }

    @Test
    void replicasThatStallTogetherStayUntilTheManagersHaveHadTheirTurn() {
        InSyncList list = list(0, "b.1", "c.1");
        assertThat(wantedAfter(3000, list, "b.1", "c.1")).containsExactly("b.1", "c.1");
        assertThat(wantedAfter(6900, list))
                .as("the silent links have timed out")
                .containsExactly("b.1", "c.1");
        assertThat(wantedAfter(7100, list)).isEmpty();
    }

    @Test
    void theLastReplicaLeavesSoonAfterItHasClosedItsLink() {
        InSyncList list = list(0, "b.1");
        wantedAfter(0, list, "b.1");
        assertThat(wantedAfter(100, list)).as("it may reconnect").containsExactly("b.1");
        assertThat(wantedAfter(400, list)).isEmpty();
    }

    @Test
    void aNewReplicaCountsFromBeforeItIsListed() {
        InSyncList list = list(1);
        list.observe(List.of(replica("b.1", 0)), process -> true, NOW);
        list.countFrom(100);
        list.observe(List.of(replica("b.1", 0)), process -> true, NOW);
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
        list.observe(List.of(replica("b.1", 0), replica("c.1", 900)), process -> true, NOW);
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
    void withoutConfirmationRepliesWaitForAReplicaThatLagsTooLong() {
        InSyncList list = list(0, "b.1", "c.1");
        list.configure(false, Timing.DEFAULT);
        list.observe(List.of(replica("b.1", 10), replica("c.1", 700)), process -> true, NOW);
        assertThat(list.wantsChange()).isFalse();
        assertThat(list.deadlineNanos()).isEqualTo(NOW + 300 * MS);
        assertThat(list.required()).as("but for none that keeps up").isEmpty();
    }

    @Test
    void withoutConfirmationANewPrimaryWaitsForReplicasThatItHasNotHeardOf() {
        InSyncList list = list(0, "b.1");
        list.configure(false, Timing.DEFAULT);
        list.observe(List.of(), process -> true, NOW + 100 * MS);
        assertThat(list.deadlineNanos()).isZero();
        list.observe(List.of(), process -> true, NOW + 800 * MS);
        assertThat(list.ask()).isEmpty();
    }

    @Test
    void theListNeverGetsShorterThanTheRequiredNumberOfReplicas() {
        InSyncList list = list(1, "b.1");
        list.observe(List.of(), process -> true, NOW + 5000 * MS);
        assertThat(list.wantsChange()).isFalse();

        list.observe(List.of(replica("b.2", 0)), process -> true, NOW + 5000 * MS);
        assertThat(list.wantsChange()).as("the lagging one").isFalse();
        list.observe(List.of(replica("b.2", -5000)), process -> true, NOW + 5000 * MS);
        list.countFrom(100);
        list.observe(List.of(replica("b.2", -5000)), process -> true, NOW + 5000 * MS);
        assertThat(list.ask()).as("the node's next process takes its place").containsExactly("b.2");
    }

    @Test
    void onlyMembersOfTheShardAreListed() {
        InSyncList list = list(0);
        list.observe(List.of(replica("stranger.1", 0)), process -> false, NOW);
        assertThat(list.wantsChange()).isFalse();
    }
}
