package dev.torc.persistence;

import dev.torc.store.Keyspace;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAccumulator;

/**
 * Where in the journal the last change of each key ends. A reply may have to wait until that position is safe. The
 * answer may be too late, but never too early.
 *
 * <p>Each partition has its own table, which is written under the partition's lock and read without it. A bucket is the
 * size of a cache line:
 *
 * <pre>
 *   floor       the newest position that was displaced from the bucket; it counts for all of the bucket's keys
 *   7 entries   48 bits of position, 16 bits of the key's hash
 * </pre>
 *
 * The oldest entry is displaced, so a key waits for another key's change only if eight changes in its bucket are
 * unsafe.
 */
final class RecentWrites {
    /** The result for a key without a known change. */
    static final long NONE = Long.MIN_VALUE;

    private static final int BUCKET_BITS = 8;
    private static final int BUCKET_WORDS = 8;
    private static final int FINGERPRINT_BITS = 16;
    private static final long FINGERPRINT_MASK = (1 << FINGERPRINT_BITS) - 1;

    /** Positions are multiples of 8. */
    private static final int POSITION_SHIFT = FINGERPRINT_BITS - 3;

    private final Keyspace keyspace;
    private final AtomicLongArray[] tables;

    /** Where the last change ends that concerned all keys. */
    private final LongAccumulator endOfAll = new LongAccumulator(Math::max, NONE);

    /** The position that entries are relative to. */
    private volatile long base;

    RecentWrites(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.tables = new AtomicLongArray[keyspace.partitions()];
        Arrays.setAll(tables, _ -> new AtomicLongArray(BUCKET_WORDS << BUCKET_BITS));
    }

    private AtomicLongArray table(long hash) {
        return tables[keyspace.partitionOf(hash).number()];
    }

    private static int bucket(long hash) {
        return ((int) hash & (1 << BUCKET_BITS) - 1) * BUCKET_WORDS;
    }

    private static long fingerprint(long hash) {
        return hash >>> BUCKET_BITS & FINGERPRINT_MASK;
    }

    /** Records a change. The key's partition is locked. */
    void changed(long hash, long end) {
        long from = base;
        if (end <= from) {
            return;
        }
        AtomicLongArray table = table(hash);
        int floor = bucket(hash);
        long fingerprint = fingerprint(hash);
        long entry = end - from << POSITION_SHIFT | fingerprint;
        int oldestAt = floor;
        long oldest = entry;
        for (int i = floor + 1; i < floor + BUCKET_WORDS; i++) {
            long other = table.getPlain(i);
            if ((other & FINGERPRINT_MASK) == fingerprint) {
                table.setRelease(i, Math.max(other, entry));
                return;
            }
            if (other < oldest) {
                oldest = other;
                oldestAt = i;
            }
        }
        // A reader that misses the displaced entry must find the floor.
        table.setRelease(floor, Math.max(table.getPlain(floor), oldest));
        if (oldestAt != floor) {
            table.setRelease(oldestAt, entry);
        }
    }

    void changedAll(long end) {
        endOfAll.accumulate(end);
    }

    /** Returns where the key's last change ends, a later position, or {@link #NONE}. */
    long lastChange(long hash) {
        AtomicLongArray table = table(hash);
        int floor = bucket(hash);
        long fingerprint = fingerprint(hash);
        long newest = 0;
        for (int i = floor + 1; i < floor + BUCKET_WORDS; i++) {
            long entry = table.getAcquire(i);
            if ((entry & FINGERPRINT_MASK) == fingerprint) {
                newest = Math.max(newest, entry);
            }
        }
        long offset = (Math.max(newest, table.getAcquire(floor)) & ~FINGERPRINT_MASK) >>> POSITION_SHIFT;
        return Math.max(offset == 0 ? NONE : base + offset, endOfAll.get());
    }

    /** Forgets everything, because an epoch begins at a position. Nobody changes keys meanwhile. */
    void clear(long position) {
        for (AtomicLongArray table : tables) {
            for (int i = 0; i < table.length(); i++) {
                table.setRelease(i, 0);
            }
        }
        base = position;
        endOfAll.reset();
    }
}
