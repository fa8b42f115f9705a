package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.values.LongQueue;

/**
 * The entries of one index that a snapshot still has to save since its {@link Cut}. They are the marked entries
 * ({@link Index#isOwed}) and the <em>retired</em> records, which commands have replaced or removed meanwhile.
 *
 * <p>The mark is a bit of the slot and moves with the entry. So growth, splits and compaction need no special care, and
 * a change checks only the slot that it has read anyway.
 *
 * <p>A set of the keys that are still to be saved would take 16 to 32 bytes a key. The bit costs half of the address
 * space instead: a process holds 512 GiB, not 1 TiB.
 */
final class IndexCut {
    private static final int SEGMENT_COST = 64;

    private final PartitionCut partition;
    private final Index index;
    private final int db;
    private final Heap heap;

    /** The slot values that pointed to the retired records. */
    private final LongQueue retired;

    /** Lowest hash that the walk has not reached yet. All entries before it are saved. */
    private long next;

    private boolean walked;

    IndexCut(PartitionCut partition, Index index, int db, Heap heap) {
        this.partition = partition;
        this.index = index;
        this.db = db;
        this.heap = heap;
        this.retired = new LongQueue(heap);
        this.next = index.firstHash();
        index.cut(this);
    }

    /** Takes over an unsaved record that a command has replaced or removed. */
    void retire(long slotValue) {
        long record = Index.record(slotValue);
        long bytes = heap.footprint(record);
        if (partition.retiresInHand(record)) {
            partition.hold(bytes);
        } else {
            try {
                long before = heap.usedBytes();
                retired.add(slotValue);
                partition.hold(bytes + heap.usedBytes() - before);
            } catch (MemoryExhaustedException e) {
                partition.fail(e); // a write is more important than the snapshot
                heap.free(record, Heap.RECORDS);
            }
        }
    }

    /**
     * Saves and frees retired records of about {@code budget} bytes. Returns the rest of the budget, or 0 if it must
     * stop.
     */
    long saveRetired(long budget, Cut.Saver to) {
        long left = budget;
        while (left > 0 && retired.size() > 0) {
            long value = retired.peek();
            long record = Index.record(value);
            if (partition.wasDead(record)) {
                free(removeRetired());
                continue;
            }
            long size = Cut.size(record);
            if (Cut.isLarge(record, size)) {
                partition.take(this, db, value, true);
                removeRetired();
                return 0;
            }
            if (!to.save(partition.partition(), db, record, Index.state(value))) {
                return 0;
            }
            free(removeRetired());
            partition.countRetired();
            left -= size;
        }
        return Math.max(left, 0);
    }

    /** Saves marked entries of about {@code budget} bytes. Returns the rest of the budget, or 0 if it must stop. */
    long walk(long budget, Cut.Saver to) {
        long left = budget;
        while (left > 0) {
            long segment = index.segmentAt(next);
            if (segment != 0) {
                left = walk(segment, left, to);
                if (left <= 0) {
                    return 0;
                }
            }
            left -= SEGMENT_COST;
            next = index.segmentEnd(next);
            if (!index.covers(next)) {
                walked = true;
                return Math.max(left, 1);
            }
        }
        return 0;
    }

    private long walk(long segment, long budget, Cut.Saver to) {
        long left = budget;
        long end = Segment.end(segment);
        for (long slot = Segment.bucket(segment, 0); slot < end; slot += 8) {
            if ((slot & Segment.BUCKET_BYTES - 1) == 0) {
                index.readAhead(slot, slot + Segment.BUCKET_BYTES);
            }
            long value = Memory.getLong(slot);
            if (value == 0 || !index.isOwed(value)) {
                continue;
            }
            long record = Index.record(value);
            if (partition.wasDead(record)) {
                index.settle(slot);
                continue;
            }
            long size = Cut.size(record);
            if (Cut.isLarge(record, size)) {
                partition.take(this, db, value, false);
                return 0;
            }
            if (left <= 0 || !to.save(partition.partition(), db, record, Index.state(value))) {
                return 0;
            }
            index.settle(slot);
            left -= size;
        }
        return left;
    }

    /** Returns whether all entries are saved. */
    boolean isDone() {
        return walked && retired.size() == 0;
    }

    /** Detaches this object from the index, after all entries were saved. */
    void end() {
        index.cut(null);
    }

    /**
     * Ends the saving of a large record. If its key still uses it, the entry is marked as saved. Otherwise the record
     * is freed.
     */
    void settleLarge(long record, boolean isRetired) {
        if (isRetired) {
            free(record);
            return;
        }
        index.settle(index.locateRecord(index.hashOf(record), record));
    }

    /**
     * Abandons a slice: frees retired records and removes marks.
     *
     * @param segments maximum number of segments to visit
     * @return whether nothing is left
     */
    boolean forget(int segments) {
        for (int i = 0; i < segments * Segment.SLOTS && retired.size() > 0; i++) {
            free(removeRetired());
        }
        for (int i = 0; i < segments && !walked && retired.size() == 0; i++) {
            long segment = index.segmentAt(next);
            if (segment != 0) {
                Segment.forEachSlot(segment, index::settle);
            }
            next = index.segmentEnd(next);
            walked = !index.covers(next);
        }
        return isDone();
    }

    /** Takes the oldest retired record out of the queue, whose own memory counts as the snapshot's too. */
    private long removeRetired() {
        long before = heap.usedBytes();
        long record = Index.record(retired.remove());
        partition.release(before - heap.usedBytes());
        return record;
    }

    private void free(long record) {
        partition.release(heap.footprint(record));
        heap.free(record, Heap.RECORDS);
    }
}
