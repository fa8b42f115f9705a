package dev.torc.store;

import dev.torc.memory.Heap;

/**
 * Estimates how much of a partition's memory cannot be offloaded to the SSD: the index, collections, short strings, and
 * keys whose value is there already. It learns from the entries that eviction samples, so commands count nothing for
 * it.
 *
 * <p>Guarded by the partition's lock.
 */
final class NonOffloadableMemory {
    /** Number of samples after which the earlier ones count half. */
    private static final int SAMPLES = 2_048;

    private final Partition partition;
    private long samples;
    private long sampledBytes;
    private double share;

    NonOffloadableMemory(Partition partition) {
        this.partition = partition;
    }

    /** Counts a record that was chosen at random. */
    void sample(long record, boolean isOffloadable) {
        if (!isOffloadable && !Record.isOffloaded(record)) {
            sampledBytes += partition.heap.capacity(record);
        }
        if (++samples == SAMPLES) {
            samples /= 2;
            sampledBytes /= 2;
        }
    }

    /** Brings {@link #bytes} up to date with the samples. */
    void update() {
        long used = partition.memory().usedBytes();
        long structures = used - partition.memory().usedBytes(Heap.RECORDS);
        double records = (double) sampledBytes / Math.max(1, samples) * partition.databases.size();
        share = Math.clamp((structures + records + partition.offloaded().recordBytes()) / Math.max(1, used), 0, 1);
    }

    long bytes() {
        return (long) (share * partition.memory().usedBytes());
    }
}
