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
    void theRestBeginsBehindTheLastHashOfEachStripe() {
        List<HashRange> third = stripe(SPREAD, 3);
        HashRange broken = third.get(5);
        List<HashRange> rest = CopyOrder.SPREAD.after(List.of(
                stripe(SPREAD, 1).get(7).last(),
                broken.first() + 9,
                stripe(SPREAD, 4).getLast().last()));

        assertThat(stripe(rest, 0)).isEqualTo(stripe(SPREAD, 0));
        assertThat(stripe(rest, 1)).isEqualTo(stripe(SPREAD, 1).subList(8, 1024));
        assertThat(stripe(rest, 3))
                .hasSize(1024 - 5)
                .startsWith(new HashRange(broken.first() + 10, broken.last()), third.get(6));
        assertThat(stripe(rest, 4)).isEmpty();
        assertThat(CopyOrder.ASCENDING.after(List.of(7L))).containsExactly(new HashRange(8, -1));
        assertThat(CopyOrder.ASCENDING.after(List.of(-1L))).isEmpty();
    }

    private static List<HashRange> stripe(List<HashRange> ranges, int number) {
        return ranges.stream()
                .filter(range -> Hasher.slot(range.first()) / 1024 == number)
                .toList();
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
