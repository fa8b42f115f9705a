package dev.torc.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import dev.torc.store.Keyspace;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecentWritesTest {
    private static final int PARTITION_BITS = 4;

    @Test
    void aChangeConcernsNoKeyOfAnotherPartition() {
        try (PageHeap pages = new PageHeap(1L << 30)) {
            RecentWrites recent =
                    new RecentWrites(new Keyspace(1 << PARTITION_BITS, 1, pages, new Random(1)::nextLong, 0));
            long key = 0x1234_5678_9ABC_DEF0L;
            long elsewhere = key ^ 1L << Long.SIZE - PARTITION_BITS;

            recent.changed(key, 800);
            assertThat(recent.lastChange(key)).isEqualTo(800);
            assertThat(recent.lastChange(elsewhere)).isZero();

            recent.changedAll(400);
            assertThat(recent.lastChange(key)).isEqualTo(800);
            assertThat(recent.lastChange(elsewhere)).isEqualTo(400);

            recent.clear();
            assertThat(recent.lastChange(key)).isZero();
        }
    }
}
