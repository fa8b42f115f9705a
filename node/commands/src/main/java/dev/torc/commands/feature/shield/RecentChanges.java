package dev.torc.commands.feature.shield;

import java.util.Arrays;

/**
 * When each of a partition's keys last changed, in fixed memory that is allocated with the first change.
 *
 * <p>A bucket is one cache line: the time of the last entry that was displaced, and seven entries of a fingerprint and
 * a time. A key without an entry gets the displaced time, so a flood of deletes errs towards "changed".
 */
final class RecentChanges {
    /** The size of all partitions' tables together. */
    private static final int WORDS_PER_SERVER = 1 << 19;

    private static final int BUCKET = 8;
    private static final long TIME_MASK = (1L << 44) - 1;

    private final int size;
    private long[] words = {};

    /** @param partitions a power of two */
    RecentChanges(int partitions) {
        this.size = Math.max(BUCKET, WORDS_PER_SERVER / partitions);
    }

    /** Records a change. Returns the time of the change that it has displaced, or 0. */
    long add(int db, long hash, long atMs) {
        if (words.length == 0) {
            words = new long[size];
        }
        long id = idOf(db, hash);
        int bucket = bucketOf(id);
        int oldest = bucket + 1;
        for (int i = bucket + 1; i < bucket + BUCKET; i++) {
            if (holds(i, id)) {
                words[i] = id & ~TIME_MASK | Math.max(atMs, timeAt(i));
                return 0;
            }
            oldest = timeAt(i) < timeAt(oldest) ? i : oldest;
        }
        long displacedMs = timeAt(oldest);
        words[bucket] = Math.max(words[bucket], displacedMs);
        words[oldest] = id & ~TIME_MASK | atMs;
        return displacedMs;
    }

    /** Returns the latest time at which a key may have changed, or 0. */
    long lastMs(int db, long hash) {
        if (words.length == 0) {
            return 0;
        }
        long id = idOf(db, hash);
        int bucket = bucketOf(id);
        for (int i = bucket + 1; i < bucket + BUCKET; i++) {
            if (holds(i, id)) {
                return Math.max(words[bucket], timeAt(i));
            }
        }
        return words[bucket];
    }

    /** Removes a key's own entry, and returns its time or 0. */
    long take(int db, long hash) {
        long id = idOf(db, hash);
        int bucket = bucketOf(id);
        for (int i = bucket + 1; i < bucket + BUCKET && words.length > 0; i++) {
            if (holds(i, id)) {
                long atMs = timeAt(i);
                words[i] = 0;
                return atMs;
            }
        }
        return 0;
    }

    void clear() {
        Arrays.fill(words, 0);
    }

    /** The multiplication fills the upper bits, which are the same for all keys of a partition. */
    private static long idOf(int db, long hash) {
        return (hash + db) * 0x9E3779B97F4A7C15L;
    }

    private int bucketOf(long id) {
        return (int) (id >>> 24) * BUCKET & size - 1;
    }

    private boolean holds(int index, long id) {
        return ((words[index] ^ id) & ~TIME_MASK) == 0;
    }

    private long timeAt(int index) {
        return words[index] & TIME_MASK;
    }
}
