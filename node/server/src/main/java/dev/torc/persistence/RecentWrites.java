package dev.torc.persistence;

import dev.torc.store.Keyspace;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAccumulator;

/**
 * Where in the journal the last change of each key ends. A reply may have to wait until that position is safe. Several
 * keys of a partition share an entry, so a reader may wait for another key's write too, but never too briefly. Each
 * partition has its own table, so that commands on different ones share no cache line. Any thread.
 */
final class RecentWrites {
    /** Entries of one partition. */
    private static final int ENTRIES = 1 << 10;

    private final Keyspace keyspace;
    private final AtomicLongArray[] ends;

    /** Where the last change ends that concerned all keys. */
    private final LongAccumulator endOfAll = new LongAccumulator(Math::max, 0);

    RecentWrites(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.ends = new AtomicLongArray[keyspace.partitions()];
        Arrays.setAll(ends, _ -> new AtomicLongArray(ENTRIES));
    }

    private AtomicLongArray table(long hash) {
        return ends[keyspace.partitionOf(hash).number()];
    }

    private static int entry(long hash) {
        return (int) hash & ENTRIES - 1;
    }

    void changed(long hash, long end) {
        table(hash).accumulateAndGet(entry(hash), end, Math::max);
    }

    void changedAll(long end) {
        endOfAll.accumulate(end);
    }

    long lastChange(long hash) {
        return Math.max(table(hash).get(entry(hash)), endOfAll.get());
    }

    /** Forgets everything, because positions begin anew. Nobody changes keys meanwhile. */
    void clear() {
        for (AtomicLongArray table : ends) {
            for (int i = 0; i < ENTRIES; i++) {
                table.setRelease(i, 0);
            }
        }
        endOfAll.reset();
    }
}
