package dev.torc.persistence;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAccumulator;

/**
 * Where in the journal the last change of each key ends. A reply may have to wait until that position is safe. Several
 * keys share an entry, so a reader may wait for another key's write too, but never too briefly. Any thread.
 */
final class RecentWrites {
    private static final int ENTRIES = 1 << 12;

    private final AtomicLongArray ends = new AtomicLongArray(ENTRIES);

    /** Where the last change ends that concerned all keys. */
    private final LongAccumulator endOfAll = new LongAccumulator(Math::max, 0);

    private static int entry(long hash) {
        return (int) hash & ENTRIES - 1;
    }

    void changed(long hash, long end) {
        ends.accumulateAndGet(entry(hash), end, Math::max);
    }

    void changedAll(long end) {
        endOfAll.accumulate(end);
    }

    long lastChange(long hash) {
        return Math.max(ends.get(entry(hash)), endOfAll.get());
    }

    /** Forgets everything, because positions begin anew. Nobody changes keys meanwhile. */
    void clear() {
        for (int i = 0; i < ENTRIES; i++) {
            ends.set(i, 0);
        }
        endOfAll.reset();
    }
}
