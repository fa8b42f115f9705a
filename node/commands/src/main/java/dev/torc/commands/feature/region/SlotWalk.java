package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * One command's part of a walk over some slots. The relay gets the slots that are left and a cursor into the first of
 * them, and asks again. So it knows when the walk is done, and nothing waits here for a failover to carry it on. Locks
 * as it goes.
 */
final class SlotWalk {
    /** One command looks at about so many records. */
    private static final int RECORDS_MAX = 2_048;

    private static final int RECORDS_UNDER_LOCK = 512;
    private static final int SLOTS_UNDER_LOCK = 64;
    private static final long WITHIN_SLOT = SlotSet.lastHash(0);

    /** What a walk is for. Its partition is locked for each call. */
    interface Work {
        /** Called ahead of the keys of a partition. */
        default void enter(Partition partition) {}

        /** Returns whether a record's key is to be visited. It must not change anything. */
        boolean wants(int db, long record);

        void visit(Partition partition, Key key);
    }

    private final Call call;
    private final SlotSet slots;
    private final KeyShare share;
    private final NativeText names = new NativeText();
    private final Key key = new Key();
    private int slot;

    /** The next hash, counted from the first one of {@link #slot}. */
    private long offset;

    private int records;

    /** @param at index of the argument with the slots. The cursor follows it */
    SlotWalk(Call call, int at, KeyShare share) {
        this.call = call;
        this.slots = KeyShare.slotsIn(call, at);
        this.share = share;
        this.slot = firstFrom(0);
        if (slot == Slots.COUNT) {
            throw new CommandException(RegionErrors.BAD_SLOT_SET);
        }
        this.offset = offset(call, at + 1);
    }

    SlotSet slots() {
        return slots;
    }

    private int firstFrom(int lowest) {
        int first = lowest;
        while (first < Slots.COUNT && !slots.contains(first)) {
            first++;
        }
        return first;
    }

    /** Walks until this command has done enough, or has come to a slot of another shard. */
    void run(Work work) {
        int first = slot;
        Partition entered = null;
        while (slot < Slots.COUNT && records < RECORDS_MAX) {
            Partition partition = call.keyspace().partitionOf(SlotSet.firstHash(slot));
            partition.lock();
            try {
                if (slot != first && !share.isHere(slot)) {
                    return;
                }
                share.requireHere(slot);
                if (!partition.equals(entered)) {
                    work.enter(partition);
                    entered = partition;
                }
                slice(partition, work);
            } finally {
                partition.unlock();
            }
        }
    }

    private void slice(Partition partition, Work work) {
        int last = slot;
        int end = Math.min(slot + SLOTS_UNDER_LOCK, Slots.COUNT);
        while (last + 1 < end && slots.contains(last + 1) && share.isHere(last + 1)) {
            last++;
        }
        Set<String> found = new LinkedHashSet<>();
        RangeWalk.Visitor finder = (db, _, record) -> {
            records++;
            if (work.wants(db, record) && share.has(record)) {
                found.add(NativeText.latin1(Record.keyToArray(record)));
            }
        };
        long from = SlotSet.firstHash(slot) + offset;
        long done = new RangeWalk(call.keyspace()).slice(from, SlotSet.lastHash(last), RECORDS_UNDER_LOCK, 1, finder);
        for (String name : found) {
            key.set(names.of(name), name.length(), call.keyspace().hasher());
            work.visit(partition, key);
        }
        offset = done + 1 & WITHIN_SLOT;
        slot = offset == 0 ? firstFrom(Hasher.slot(done) + 1) : Hasher.slot(done);
        records += offset == 0 ? 0 : 1; // a large index may be almost empty
    }

    /** Returns the cursor for the next command. */
    long cursor() {
        return cursor(call, offset);
    }

    /** Replies with the slots that are left, and the cursor. */
    void reply() {
        SlotSet left = slot == Slots.COUNT ? SlotSet.NONE : slots.within(SlotSet.range(slot, Slots.COUNT - 1));
        call.reply().array(2);
        call.reply().bulk(left.toString());
        call.reply().integer(cursor());
    }

    /** Returns the cursor for a hash, which is counted from the first one of its slot. */
    static long cursor(Call call, long offset) {
        return offset == 0 ? 0 : mark(call) | offset;
    }

    /**
     * Returns where the cursor in an argument points. Another process orders the keys differently, so its cursor begins
     * the slot anew.
     */
    static long offset(Call call, int i) {
        long cursor = Options.atLeast(call, i, 0, RegionErrors.BAD_CURSOR);
        return (cursor & ~WITHIN_SLOT) == mark(call) ? cursor & WITHIN_SLOT : 0;
    }

    /** Returns the upper bits of this process's cursors. They follow from the seed of its hashes. */
    private static long mark(Call call) {
        long seeded = call.keyspace().hasher().hash(call.address(2), call.length(2)) & WITHIN_SLOT;
        return seeded * (Slots.COUNT / 2) & ~WITHIN_SLOT;
    }
}
