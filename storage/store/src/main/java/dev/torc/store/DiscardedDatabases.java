package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.values.Nodes;
import java.util.ArrayDeque;
import java.util.function.LongConsumer;

/**
 * Databases that FLUSHALL or FLUSHDB has emptied. Nobody finds their keys any more, and their memory is freed in
 * slices, the longest discarded first. One that a snapshot has yet to walk waits, and so do those behind it.
 *
 * <p>What is freed soon does not count as used: {@link #bytes}. So after a flush a new data set has room at once.
 *
 * <p>Guarded by the partition's lock.
 */
final class DiscardedDatabases {
    private final Heap heap;
    private final Nodes nodes;
    private final LongConsumer discardValue;
    private final ArrayDeque<Discarded> waiting = new ArrayDeque<>();
    private long bytes;
    private volatile boolean isEmpty = true;

    private static final class Discarded {
        final Index index;
        /** This database's part of {@link DiscardedDatabases#bytes}. */
        long bytes;

        Discarded(Index index, long bytes) {
            this.index = index;
            this.bytes = bytes;
        }
    }

    DiscardedDatabases(Heap heap, Nodes nodes, LongConsumer discardValue) {
        this.heap = heap;
        this.nodes = nodes;
        this.discardValue = discardValue;
    }

    /**
     * Takes over a database that was emptied.
     *
     * @param otherKeys of the partition that remain
     * @param snapshotBytes of the heap's records that are a snapshot's
     */
    void add(Index index, long otherKeys, long snapshotBytes) {
        if (index.size() == 0) {
            return;
        }
        Discarded added = new Discarded(index, 0);
        waiting.add(added);
        isEmpty = false;
        if (canFree() && index.cut() == null) {
            // Nobody counts bytes by database, so of several each has its share by keys until it is freed.
            double share = (double) index.size() / (index.size() + otherKeys);
            added.bytes = (long) ((countedBytes() - bytes - snapshotBytes) * share);
            bytes += added.bytes;
        }
    }

    /** Needs no lock. */
    boolean isEmpty() {
        return isEmpty;
    }

    private long countedBytes() {
        return heap.usedBytes(Heap.RECORDS) + heap.usedBytes(Heap.INDEX) + nodes.liveBytes();
    }

    /** Bytes that are still to be freed and do not count as used. */
    long bytes() {
        return bytes;
    }

    /**
     * Frees the records and the memory of so many segments, as far as no snapshot has yet to walk them.
     *
     * @return whether there is more to free now
     */
    boolean free(int segments) {
        for (int i = 0; i < segments && canFree(); i++) {
            Discarded first = waiting.element();
            long before = countedBytes();
            boolean isFreed = first.index.clearSegment(this::free);
            long given = isFreed ? first.bytes : Math.min(first.bytes, before - countedBytes());
            first.bytes -= given;
            bytes -= given;
            if (isFreed) {
                waiting.remove();
                isEmpty = waiting.isEmpty();
            }
        }
        return canFree();
    }

    private void free(long record) {
        discardValue.accept(record);
        heap.free(record, Heap.RECORDS);
    }

    private boolean canFree() {
        Discarded first = waiting.peek();
        return first != null && first.index.cut() == null;
    }

    /** Bytes of nodes that these databases still have. */
    long nodeBytes() {
        long[] sum = new long[1];
        for (Discarded each : waiting) {
            each.index.forEach(record -> sum[0] += LargeCollections.nodeBytes(record));
        }
        return sum[0];
    }

    /** Keys that are still to be freed. */
    long keys() {
        long keys = 0;
        for (Discarded each : waiting) {
            keys += each.index.size();
        }
        return keys;
    }
}
