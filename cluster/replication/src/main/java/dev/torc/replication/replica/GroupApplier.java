package dev.torc.replication.replica;

import dev.torc.journal.Effects;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Key;
import dev.torc.store.Keyspace;
import java.util.Arrays;

/**
 * Applies all changes of a frame under the locks of all their keys, so that no reader sees a part of them. Not thread-
 * safe.
 */
final class GroupApplier {
    private final Keyspace keyspace;
    private final Effects effects = new Effects();
    private final Key key = new Key();
    private final long[] locks;

    GroupApplier(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.locks = new long[(keyspace.partitions() + 63) / 64];
    }

    /**
     * @param frame address of a checked frame
     * @param first run under the locks before the first change
     */
    void apply(long frame, Runnable first, long nowMs) {
        boolean all = findLocks(frame);
        if (all) {
            keyspace.lockAll();
        } else {
            lock();
        }
        try {
            first.run();
            effects.of(frame);
            while (effects.hasNext()) {
                ChangeReplay.applyLocked(keyspace, effects.next(), key, nowMs);
            }
        } finally {
            if (all) {
                keyspace.unlockAll();
            } else {
                unlock();
            }
        }
        keyspace.moveSurplus();
    }

    /** Collects the partitions that a frame concerns. Returns true if it concerns all. */
    private boolean findLocks(long frame) {
        Arrays.fill(locks, 0);
        effects.of(frame);
        while (effects.hasNext()) {
            Change change = effects.next();
            if (ChangeReplay.concernsAllKeys(change)) {
                return true;
            }
            long hash = keyspace.hasher().hash(change.key(), change.keyLength());
            int number = keyspace.partitionOf(hash).number();
            locks[number >>> 6] |= 1L << number;
        }
        return false;
    }

    private void lock() {
        for (int word = 0; word < locks.length; word++) {
            for (long left = locks[word]; left != 0; left &= left - 1) {
                keyspace.partition(word << 6 | Long.numberOfTrailingZeros(left)).lock();
            }
        }
    }

    private void unlock() {
        for (int word = 0; word < locks.length; word++) {
            for (long left = locks[word]; left != 0; left &= left - 1) {
                keyspace.partition(word << 6 | Long.numberOfTrailingZeros(left)).unlock();
            }
        }
    }
}
