package dev.torc.store;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one partition that a snapshot still has to save since its {@link Cut}. Guarded by the partition's
 * lock, except for {@link #heldBytes}.
 */
final class PartitionCut {
    private final Cut cut;
    private final Partition partition;

    /** View of the large collections' nodes at the moment of the cut. */
    private final int view;

    /** Indexes with entries that are not saved yet. */
    private final List<IndexCut> indexes = new ArrayList<>();

    private final AtomicLong held = new AtomicLong();

    /** Size in bytes of nodes that commands have replaced or given up since the cut. */
    private volatile long heldNodes;

    private Cut.@Nullable Large inHand;
    private boolean inHandRetired;
    private @Nullable IndexCut inHandOf;
    private long retiredSaved;

    PartitionCut(Cut cut, Partition partition) {
        this.cut = cut;
        this.partition = partition;
        for (int db = 0; db < partition.databases.count(); db++) {
            Index index = partition.index(db);
            if (index != null) {
                indexes.add(new IndexCut(this, index, partition.keyspace.outer(db), partition.heap));
            }
        }
        this.view = partition.collections.nodes().openView();
        partition.cut(this);
    }

    Cut whole() {
        return cut;
    }

    Partition partition() {
        return partition;
    }

    int view() {
        return view;
    }

    /** Returns whether this large record is being saved right now, without the lock. */
    boolean isInHand(long record) {
        return inHand != null && inHand.record() == record;
    }

    /**
     * Returns whether a record's entry was dead at the cut. One that died later is saved: the journal may change it.
     */
    boolean wasDead(long record) {
        return partition.tags().wasDeadAtCut(record);
    }

    void fail(RuntimeException cause) {
        cut.fail(cause);
    }

    // ---- memory that is the snapshot's

    /** Returns the size in bytes of records that only the snapshot still needs. Any thread may call this. */
    long heldBytes() {
        return held.getOpaque();
    }

    /** Returns the size in bytes of records and nodes that only the snapshot still needs. Any thread may call this. */
    long heldBytesInAll() {
        return heldBytes() + heldNodes;
    }

    void holdNodes(long bytes) {
        long more = bytes - heldNodes;
        if (more != 0) {
            heldNodes = bytes;
            cut.hold(more);
        }
    }

    void hold(long bytes) {
        held.setOpaque(held.getPlain() + bytes);
        cut.hold(bytes);
    }

    void release(long bytes) {
        hold(-bytes);
    }

    void countRetired() {
        retiredSaved++;
    }

    long retiredSaved() {
        return retiredSaved;
    }

    // ---- saving

    Cut.Step step(long budget, Cut.Saver to) {
        long left = budget;
        for (int i = indexes.size() - 1; i >= 0 && left > 0; i--) {
            left = indexes.get(i).saveRetired(left, to);
        }
        while (left > 0 && !indexes.isEmpty()) {
            left = indexes.getLast().walk(left, to);
            if (left > 0) {
                indexes.removeLast().end();
            }
        }
        if (inHand != null) {
            return Cut.Step.LARGE;
        }
        return indexes.isEmpty() ? Cut.Step.DONE : Cut.Step.MORE;
    }

    /** Selects a large record that will be saved without the lock. */
    void take(IndexCut of, int db, long slotValue, boolean isRetired) {
        inHand = new Cut.Large(partition, db, Index.record(slotValue), Index.state(slotValue), view);
        inHandOf = of;
        inHandRetired = isRetired;
    }

    Cut.@Nullable Large inHand() {
        return inHand;
    }

    /**
     * Returns whether this record is being saved right now. Its key has just given it up, so it is freed after that.
     */
    boolean retiresInHand(long record) {
        inHandRetired |= isInHand(record);
        return isInHand(record);
    }

    void settleLarge() {
        Cut.Large large = inHand;
        IndexCut of = inHandOf;
        if (large != null && of != null) {
            inHand = null;
            inHandOf = null;
            of.settleLarge(large.record(), inHandRetired);
            if (inHandRetired) {
                countRetired();
            }
        }
    }

    /** Abandons a slice. Returns whether nothing is left. */
    boolean forget(int segments) {
        settleLarge();
        if (!indexes.isEmpty() && indexes.getLast().forget(segments)) {
            indexes.removeLast().end();
        }
        return indexes.isEmpty();
    }
}
