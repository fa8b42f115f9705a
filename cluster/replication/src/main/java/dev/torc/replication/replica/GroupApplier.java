package dev.torc.replication.replica;

import dev.torc.commands.feature.blocking.LockSet;
import dev.torc.journal.Effects;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.InvalidatedTags;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import dev.torc.store.marks.MarkNotes;

/**
 * Applies all changes of a frame under the locks of all their keys, so that no reader sees a part of them. Not thread-
 * safe.
 */
final class GroupApplier {
    private final Keyspace keyspace;
    private final Effects effects = new Effects();
    private final Key key = new Key();
    private final LockSet locks;

    GroupApplier(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.locks = new LockSet(keyspace);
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
            locks.lock();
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
                locks.unlock();
            }
        }
        keyspace.moveSurplus();
    }

    /** Collects the partitions that a frame concerns. Returns true if it concerns all. */
    private boolean findLocks(long frame) {
        locks.clear();
        effects.of(frame);
        while (effects.hasNext()) {
            Change change = effects.next();
            if (change.effect() == Change.Effect.INVALIDATE && !InvalidatedTags.isOfAll(change)) {
                addAreas(InvalidatedTags.reach(change));
            } else if (MarkNotes.isOne(change)) {
                locks.add(0); // the first partition orders marks
            } else if (ChangeReplay.concernsAllKeys(change)) {
                return true;
            } else {
                locks.add(keyspace.hasher().hash(change.key(), change.keyLength()));
            }
        }
        return false;
    }

    private void addAreas(int reach) {
        int bits = Integer.numberOfTrailingZeros(keyspace.partitions());
        for (int p = 0; reach != 0 && p < keyspace.partitions(); p++) {
            if (keyspace.partition(p).tags().isWithin(reach)) {
                locks.add((long) p << Long.SIZE - bits); // the partition's first hash
            }
        }
        if (locks.next(0) < 0) {
            locks.add(0); // without any lock, a snapshot could begin between the change and its frame
        }
    }
}
