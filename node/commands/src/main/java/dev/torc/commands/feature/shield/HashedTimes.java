package dev.torc.commands.feature.shield;

/**
 * A time for each of any number of keys, in fixed memory. Keys whose hashes collide share the latest of their times. It
 * takes its memory with the first time.
 */
final class HashedTimes {
    private final int size;
    private long[] times = {};
    private long latestMs;

    /** @param size a power of two */
    HashedTimes(int size) {
        this.size = size;
    }

    /** Returns whether a key's time has not passed. */
    boolean holds(long hash, long nowMs) {
        return nowMs <= latestMs && nowMs <= times[indexOf(hash)];
    }

    long get(long hash) {
        return times.length == 0 ? 0 : times[indexOf(hash)];
    }

    /** Returns the latest time of all keys. */
    long latestMs() {
        return latestMs;
    }

    void raise(long hash, long untilMs, long nowMs) {
        if (untilMs >= nowMs) {
            raiseAt(indexOf(hash), untilMs);
        }
    }

    /** Raises each key's time to that in another object of the same size. */
    void raiseTo(HashedTimes other, long nowMs) {
        for (int i = 0; nowMs <= other.latestMs && i < size; i++) {
            raiseAt(i, other.times[i]);
        }
    }

    private void raiseAt(int index, long untilMs) {
        if (times.length == 0) {
            times = new long[size];
        }
        times[index] = Math.max(times[index], untilMs);
        latestMs = Math.max(latestMs, untilMs);
    }

    /** Takes bits that neither choose the partition nor the key's place in {@link PartitionShield}. */
    private int indexOf(long hash) {
        return (int) (hash >>> 20) & size - 1;
    }
}
