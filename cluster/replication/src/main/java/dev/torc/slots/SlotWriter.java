package dev.torc.slots;

import dev.torc.journal.Effects;
import dev.torc.links.Buffer;
import dev.torc.persistence.LoopLog;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Changes keys of slots that a primary does not own yet or any more. It writes them like a client, through the journal,
 * so that replicas and disk follow. Other regions do not hear of it, because no client has changed these keys here.
 * While the journal is full it waits without locks. Not thread-safe.
 */
final class SlotWriter implements AutoCloseable {
    /** Number of bytes of records that are deleted under one lock. This takes some hundred microseconds. */
    private static final long SLICE = 32 << 10;

    private static final long ROOM_WAIT_NS = 100_000;

    /** Chooses among the keys that are to be deleted. */
    @FunctionalInterface
    interface Choice {
        boolean takes(int db, int hashSlot, int home);
    }

    private final Keyspace keyspace;
    private final LoopLog log;
    private final Supplier<SlotSet> slots;
    private final RangeWalk walk;
    private final Buffer names;
    private final Key key = new Key();
    private final Change gone = new Change();

    /**
     * @param slots returns the slots that may be changed now; called with a partition locked, so that nothing is
     *     changed after a slot is removed
     */
    SlotWriter(Keyspace keyspace, LoopLog log, Supplier<SlotSet> slots) {
        this.keyspace = keyspace;
        this.log = log;
        this.slots = slots;
        this.walk = new RangeWalk(keyspace);
        this.names = new Buffer(keyspace.pages());
    }

    /**
     * Applies another server's change of one key.
     *
     * @throws CancellationException if the key's slot may not be changed any more
     */
    void make(Change change, long nowMs) {
        key.set(change.key(), change.keyLength(), keyspace.hasher());
        Partition partition = keyspace.partitionOf(key);
        long bytes = Effects.size(change);
        while (true) {
            partition.lock();
            try {
                if (change.effect() == Change.Effect.EDIT) {
                    partition.letOthersIn(); // the pieces of a large collection follow each other closely
                }
                if (!log.isOn() || !slots.get().contains(keyspace.homes().of(change.db(), key))) {
                    throw new CancellationException("slot " + change.slot() + " is not fetched any more");
                }
                // This must be checked under the lock, because the journal's memory is only freed after all partitions
                // were locked.
                if (log.hasRoomFor(bytes)) {
                    partition.follow(() -> ChangeReplay.adoptLocked(keyspace, change, key, nowMs));
                    return;
                }
            } finally {
                partition.unlock();
            }
            LockSupport.parkNanos(this, ROOM_WAIT_NS);
        }
    }

    /**
     * Changes notes about some slots, with all partitions locked.
     *
     * @throws CancellationException if the slots may not be changed any more
     */
    void note(SlotSet about, Runnable changes) {
        while (true) {
            keyspace.lockAll();
            try {
                if (!log.isOn() || !about.without(slots.get()).isEmpty()) {
                    throw new CancellationException("slots " + about + " are not fetched any more");
                }
                if (log.hasRoomFor(SLICE)) {
                    changes.run();
                    return;
                }
            } finally {
                keyspace.unlockAll();
            }
            LockSupport.parkNanos(this, ROOM_WAIT_NS);
        }
    }

    /** Deletes the chosen keys of these home slots, as far as they may be changed. Returns their number. */
    long delete(SlotSet which, Choice choice) {
        Choice chosen = (db, slot, home) -> which.contains(home) && choice.takes(db, slot, home);
        long[] deleted = new long[1];
        keyspace.homes().hashSlots(which).forEachRange((first, last) -> {
            long end = SlotSet.lastHash(last);
            long next = SlotSet.firstHash(first);
            long done;
            do {
                done = deleteSlice(next, end, chosen, deleted);
                next = done + 1;
            } while (done != end);
        });
        return deleted[0];
    }

    /** Deletes a slice of keys. Returns the highest hash that is done. */
    private long deleteSlice(long from, long end, Choice choice, long[] deleted) {
        Partition partition = keyspace.partitionOf(from);
        while (true) {
            partition.lock();
            try {
                long done = gatherNames(from, end, choice);
                if (names.length() == 0) {
                    return done;
                }
                if (log.hasRoomFor(4 * names.length())) {
                    partition.follow(() -> deleted[0] += deleteNamed());
                    return done;
                }
            } finally {
                partition.unlock();
            }
            LockSupport.parkNanos(this, ROOM_WAIT_NS);
        }
    }

    private long gatherNames(long from, long end, Choice choice) {
        SlotSet allowed = log.isOn() ? slots.get() : SlotSet.NONE;
        names.clear();
        return walk.slice(from, end, SLICE, (int) SLICE, (db, hash, record) -> {
            long layout = Record.layout(record);
            int length = Record.keyLength(layout);
            int slot = Hasher.slot(hash);
            int home = keyspace.homes().of(db, slot, Record.keyAddress(record, layout), length);
            if (allowed.contains(home) && choice.takes(db, slot, home)) {
                names.appendLong((long) db << 32 | length);
                names.append(Record.keyAddress(record, layout), length);
            }
        });
    }

    /** Deletes the collected keys as one group of the journal. Returns their number. */
    private long deleteNamed() {
        long count = 0;
        log.beginGroup();
        try {
            long at = 0;
            while (at < names.length()) {
                long head = names.getLong(at);
                int length = (int) head;
                gone.begin(Change.Effect.DELETE, Change.Cause.COMMAND, (int) (head >>> 32), 0)
                        .key(names.address() + at + 8, length);
                ChangeReplay.applyLocked(keyspace, gone, key, 0);
                at += 8 + length;
                count++;
            }
        } finally {
            log.endGroup();
        }
        return count;
    }

    /** Returns the position after this thread's last change in the journal. */
    long endPosition() {
        return log.endPosition();
    }

    @Override
    public void close() {
        names.close();
    }
}
