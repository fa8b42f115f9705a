package dev.torc.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.links.Buffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.hashing.SlotSet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RangeSourceTest {
    /** Otherwise the slice could bring back marks that the changes before it have removed. */
    @Test
    void noMarksChangeBetweenTheNotesOfACopyAndTheirPosition() {
        SlotSet slots = SlotSet.parse("8192-16383");
        try (PageHeap pages = new PageHeap(1L << 30);
                Buffer slice = new Buffer(pages)) {
            Keyspace keyspace = new Keyspace(16, 1, pages, () -> 7, 0);
            List<Boolean> marksMayChange = new ArrayList<>();
            try (RangeSource source = new RangeSource(keyspace, slots, HashRange.of(slots))) {
                for (int i = 0; i < 2; i++) {
                    source.next(slice, () -> {
                        marksMayChange.add(isFree(keyspace.partition(0)));
                        return 0;
                    });
                }
            }

            assertThat(marksMayChange).containsExactly(false, true);
        }
    }

    private static boolean isFree(Partition partition) {
        boolean isFree = partition.tryLock();
        if (isFree) {
            partition.unlock();
        }
        return isFree;
    }
}
