package dev.torc.store;

import java.util.Arrays;

/** The keys and bytes of each {@link KeyClass} in an index or a partition. Guarded by the partition's lock. */
final class ClassCounts {
    private static final int CLASSES = KeyClass.values().length;

    /** Keys, then bytes, for each class. */
    private final long[] counts = new long[2 * CLASSES];

    long keys(KeyClass keyClass) {
        return counts[2 * keyClass.ordinal()];
    }

    long bytes(KeyClass keyClass) {
        return counts[2 * keyClass.ordinal() + 1];
    }

    void add(KeyClass keyClass, long keys, long bytes) {
        counts[2 * keyClass.ordinal()] += keys;
        counts[2 * keyClass.ordinal() + 1] += bytes;
    }

    /** @param sign 1 to add the other counts, -1 to subtract them */
    void add(ClassCounts other, int sign) {
        for (int i = 0; i < counts.length; i++) {
            counts[i] += sign * other.counts[i];
        }
    }

    void clear() {
        Arrays.fill(counts, 0);
    }

    /** Throws AssertionError unless the counts equal those that a walk has found. */
    void check(ClassCounts found) {
        if (!Arrays.equals(counts, found.counts)) {
            throw new AssertionError("keys and bytes of " + Arrays.toString(KeyClass.values()) + ": counted "
                    + Arrays.toString(counts) + ", found " + Arrays.toString(found.counts));
        }
    }
}
