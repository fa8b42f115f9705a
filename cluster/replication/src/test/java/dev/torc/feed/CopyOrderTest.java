package dev.torc.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Slots;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyOrderTest {
    private static final List<HashRange> SPREAD = CopyOrder.SPREAD.ranges();

    @Test
    void theTargetKnowsTheOrderInWhichTheSourceWalks() {
        assertThat(SPREAD).hasSize(Slots.COUNT);
        for (int i = 1; i < SPREAD.size(); i++) {
            HashRange range = SPREAD.get(i);
            assertThat(CopyOrder.SPREAD.isBefore(SPREAD.get(i - 1).last(), range.first())
                            && CopyOrder.SPREAD.isBefore(range.first(), range.last()))
                    .isTrue();
        }
    }

    @Test
    void theRestBeginsBehindTheLastHash() {
        HashRange broken = SPREAD.get(5);
        assertThat(CopyOrder.SPREAD.after(broken.last())).isEqualTo(SPREAD.subList(6, Slots.COUNT));
        assertThat(CopyOrder.SPREAD.after(broken.first() + 9))
                .hasSize(Slots.COUNT - 5)
                .startsWith(new HashRange(broken.first() + 10, broken.last()), SPREAD.get(6));
        assertThat(CopyOrder.SPREAD.after(SPREAD.getLast().last())).isEmpty();
        assertThat(CopyOrder.ASCENDING.after(7)).containsExactly(new HashRange(8, -1));
        assertThat(CopyOrder.ASCENDING.after(-1)).isEmpty();
    }

    /** A replica with 16 workers has 32 lanes, and keeps 16 slots of a node with 64 GB in its queue. */
    @Test
    void aQueueOfSlotsKeepsManyLanesBusy() {
        for (int partitions = 64; partitions <= 1024; partitions *= 2) {
            int slotsEach = Slots.COUNT / partitions;
            for (int turn = 0; turn < Slots.COUNT; turn += 16) {
                long lanes = SPREAD.subList(turn, turn + 16).stream()
                        .map(range -> Hasher.slot(range.first()) / slotsEach % 32)
                        .distinct()
                        .count();
                assertThat(lanes).as("lanes with %d partitions", partitions).isGreaterThanOrEqualTo(8);
            }
        }
    }
}
