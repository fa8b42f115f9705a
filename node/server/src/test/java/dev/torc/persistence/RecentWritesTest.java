package dev.torc.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import dev.torc.store.Keyspace;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RecentWritesTest {
    private static final int PARTITION_BITS = 4;

    private final PageHeap pages = new PageHeap(1L << 30);
    private final RecentWrites recent =
            new RecentWrites(new Keyspace(1 << PARTITION_BITS, 1, pages, new Random(1)::nextLong, 0));

    @AfterEach
    void free() {
        pages.close();
    }

    @Test
    void aChangeConcernsNoKeyOfAnotherPartition() {
        long key = 0x1234_5678_9ABC_DEF0L;
        long elsewhere = key ^ 1L << Long.SIZE - PARTITION_BITS;

        recent.changed(key, 800);
        assertThat(recent.lastChange(key)).isEqualTo(800);
        assertThat(recent.lastChange(elsewhere)).isEqualTo(RecentWrites.NONE);

        recent.changedAll(400);
        assertThat(recent.lastChange(key)).isEqualTo(800);
        assertThat(recent.lastChange(elsewhere)).isEqualTo(400);

        recent.clear(800);
        assertThat(recent.lastChange(key)).isEqualTo(RecentWrites.NONE);
    }

    @Test
    void neverAnswersWithAnEarlierPosition() {
        Random random = new Random(2);
        long[] keys = random.longs(100_000).toArray();
        Map<Long, Long> model = new HashMap<>();
        long position = 1L << 60;
        recent.clear(position);
        for (int i = 0; i < 300_000; i++) {
            long key = keys[random.nextInt(keys.length)];
            position += 8L * random.nextInt(1, 1 << 20);
            long end = random.nextInt(10) == 0 && i > 1000 ? position - 8L * random.nextInt(1 << 24) : position;
            recent.changed(key, end);
            model.merge(key, end, Math::max);
        }
        long last = position;
        model.forEach((key, end) -> assertThat(recent.lastChange(key)).isBetween(end, last));
    }

    @Test
    void aThousandUnsafeChangesDelayHardlyAnyOtherKey() {
        Random random = new Random(3);
        long safe = 8 * 200_000;
        for (long end = 8; end <= safe + 8 * 1000; end += 8) {
            recent.changed(random.nextLong(), end);
        }
        assertThat(random.longs(100_000).filter(key -> recent.lastChange(key) > safe))
                .hasSizeLessThan(10);
    }
}
