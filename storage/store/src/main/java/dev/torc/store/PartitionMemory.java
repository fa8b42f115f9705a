package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.store.eviction.Evictor;
import dev.torc.values.Nodes;

/**
 * The memory of a partition's data: exact figures, the partition's part of the keyspace's total, and compaction.
 * Compaction moves chunks and updates all references to them.
 *
 * <p>Guarded by the partition's lock. Other threads may read figures without it, and get values that are slightly out
 * of date.
 */
public final class PartitionMemory {
    private final Partition partition;
    private final Keyspace keyspace;
    private final KeyspaceMemory total;
    private final Heap heap;
    private final Nodes nodes;
    private final Evictor evictor;
    private final Heap.Relocator relocator = this::relocate;

    /** Number of bytes that this partition has added to the keyspace's total. */
    private long publishedBytes;

    PartitionMemory(Partition partition, Keyspace keyspace, Heap heap, Nodes nodes, Evictor evictor) {
        this.partition = partition;
        this.keyspace = keyspace;
        this.total = keyspace.memory();
        this.heap = heap;
        this.nodes = nodes;
        this.evictor = evictor;
    }

    // ---- figures

    /** Bytes that count as data: chunks of records and index, and what the eviction policy keeps. */
    public long usedBytes() {
        return chunkBytes() + evictor.memoryBytes();
    }

    /** Bytes of chunks, without those that are a snapshot's or of keys and collections that are freed soon. */
    long chunkBytes() {
        return heap.usedBytes() - nodes.heldBytes() - partition.discarded.bytes() - snapshotBytes();
    }

    /** Bytes of chunks that are a snapshot's. */
    long snapshotBytes() {
        PartitionCut cut = partition.cut();
        return cut == null ? 0 : cut.heldBytes();
    }

    /** Returns the part of {@link #usedBytes()} that belongs to one of {@link Heap}'s kinds. */
    public long usedBytes(int kind) {
        return heap.usedBytes(kind);
    }

    /** Returns the size in bytes of the pages that contain the chunks. */
    public long heldBytes() {
        return heap.heldBytes();
    }

    /** Returns the size in bytes of a record's chunk and of its collection's nodes. */
    public long chunkBytes(long record) {
        return heap.capacity(record) + LargeCollections.nodeBytes(record);
    }

    /**
     * Like {@link #chunkBytes(long)}, but as if a compressed value were plain. That reveals nothing about other values.
     */
    public long plainBytes(long record) {
        if (!Record.isCompressed(record)) {
            return chunkBytes(record);
        }
        long layout = Record.layout(record);
        return Heap.roundUp(
                Record.sizeFor(Record.keyLength(layout), Record.stringLength(record), Record.expireAtMs(record, layout))
                        + Extension.length(Record.extension(record, layout)));
    }

    // ---- the keyspace's total

    /**
     * Adds the change since the last call to the keyspace's total, unless it is too small to be worth an atomic
     * operation.
     */
    void publish() {
        PartitionCut cut = partition.cut();
        if (cut != null) {
            cut.holdNodes(nodes.heldBytes());
        }
        long delta = usedBytes() - publishedBytes;
        if (delta >= total.publishStep()
                || delta <= -total.freedStep()
                || partition.classes.hasShifted(total.publishStep())) {
            publishNow();
        }
    }

    void publishNow() {
        long used = usedBytes();
        total.publish(partition, publishedBytes, used);
        publishedBytes = used;
        updateBudget();
    }

    /** Tells eviction this partition's share of the limit, which sets the pace of its clocks. */
    void updateBudget() {
        evictor.budget(total.budgetFor(publishedBytes));
    }

    // ---- compaction

    /**
     * Moves live chunks out of sparse pages.
     *
     * @param moves maximum number of chunks to move, each within some hundred nanoseconds
     * @return number of chunks moved, or 0 if no move is worthwhile
     */
    public int compact(int moves) {
        int moved = heap.compact(moves, relocator);
        publish();
        return moved;
    }

    private boolean relocate(long from, long to, int kind) {
        return switch (kind) {
            case Heap.INDEX -> relocateSegment(from, to);
            case Heap.STRUCTURES -> nodes.relocate(from, to);
            case Heap.OTHER -> evictor.relocate(from, to) || nodes.relocateTable(from, to);
            default -> relocateRecord(from, to);
        };
    }

    private boolean relocateSegment(long from, long to) {
        for (int db = 0; db <= keyspace.hidden(); db++) {
            Index index = partition.index(db);
            if (index != null && index.relocateSegment(from, to)) {
                return true;
            }
        }
        return false;
    }

    private boolean relocateRecord(long from, long to) {
        PartitionCut cut = partition.cut();
        if (cut != null && cut.isInHand(from)) {
            return false;
        }
        long hash = Record.hash(to, keyspace.hasher());
        for (int db = 0; db <= keyspace.hidden(); db++) {
            Index index = partition.index(db);
            long slot = index == null ? 0 : index.locateRecord(hash, from);
            if (slot != 0) {
                Index.setRecord(slot, to);
                partition.classes.resized(db, to, heap.capacity(to) - heap.capacity(from));
                return true;
            }
        }
        return false; // belongs to an emptied database and is freed soon
    }
}
