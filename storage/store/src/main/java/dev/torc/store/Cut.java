package dev.torc.store;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A consistent copy of a keyspace's data at one moment, the cut. While commands go on, it is passed record by record to
 * {@link Saver}s. Each entry is saved exactly once, in no particular order, with its value, expiry time and database of
 * that moment.
 *
 * <p><b>How.</b> One bit in each index slot marks entries that are still to be saved. Each cut flips the bit's meaning,
 * index by index, so that all existing entries are marked at once. A walk in slices saves entries and unmarks them. New
 * entries are unmarked from the start. A command never changes or frees a marked record. It writes a new one and
 * <em>retires</em> the old one, which the snapshot saves and then frees. So commands copy nothing for the snapshot,
 * except where they keep a part of an unsaved value (EXPIRE, APPEND and SETRANGE, once for each value).
 *
 * <p><b>Memory.</b> Retired records stay where they are, plus 8 bytes for each. They do not count as data.
 * {@link #heldBytes} returns their size. Save them first, and delay writes when they use too much memory.
 */
public final class Cut {
    /**
     * Records larger than this many bytes, and large collections, are saved without the partition's lock. Compaction
     * never moves them.
     */
    static final int LARGE = 64 << 10;

    /** The size from which a stream is large. A file may repeat its field names for each of a hundred entries. */
    private static final int LARGE_STREAM = 2 << 10;

    /** Number of segments that {@link #abandon} visits under one lock, which takes some microseconds. */
    private static final int FORGET_SEGMENTS = 32;

    /** Receives the records. It is called with their partition locked, so it must not block or call the store. */
    @FunctionalInterface
    public interface Saver {
        /**
         * Saves one record of at most {@value Cut#LARGE} bytes. The record is valid only during the call.
         *
         * @param db the record's database at the moment of the cut
         * @param evictionState state bits that the partition's {@link Partition#evictor} can read
         * @return false if there was no room, so that nothing was saved
         */
        boolean save(Partition partition, int db, long record, int evictionState);
    }

    /**
     * A large record, which does not change until {@link #settle}. {@link FrozenCollection} reads it if it is a
     * collection.
     */
    public record Large(Partition partition, int db, long record, int evictionState, int view) {}

    /** Returns the size in bytes of a record plus the plain length of an offloaded or compressed value. */
    static long size(long record) {
        return Record.size(Record.layout(record))
                + (Record.isOffloaded(record) || Record.isCompressed(record) ? Record.stringLength(record) : 0);
    }

    /** Returns whether a record must be saved without the partition's lock. */
    static boolean isLarge(long record, long size) {
        return size > (Record.type(record) == Record.STREAM ? LARGE_STREAM : LARGE) || LargeCollections.isLarge(record);
    }

    /** Result of {@link #step}. */
    public enum Step {
        /** More records of the partition are to be saved. */
        MORE,
        /** The next record is {@link #large}. It must be saved without the lock. */
        LARGE,
        /** All records of the partition are saved. */
        DONE
    }

    private final Keyspace keyspace;
    private final PartitionCut[] partitions;
    private final AtomicLong held = new AtomicLong();
    private final AtomicLong heldMax = new AtomicLong();

    private volatile @Nullable RuntimeException failure;

    /**
     * Makes the cut now. The caller holds the locks of all partitions.
     *
     * @throws IllegalStateException if another cut of the keyspace is neither complete nor abandoned
     */
    public Cut(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.partitions = new PartitionCut[keyspace.partitions()];
        for (int p = 0; p < partitions.length; p++) {
            if (keyspace.partition(p).cut() != null) {
                throw new IllegalStateException("a snapshot is under way");
            }
        }
        for (int p = 0; p < partitions.length; p++) {
            partitions[p] = new PartitionCut(this, keyspace.partition(p));
        }
    }

    /**
     * Saves a slice of a partition, retired records first. The caller holds the partition's lock.
     *
     * @param budget approximate number of bytes of records to save
     */
    public Step step(int partition, long budget, Saver to) {
        Step step = partitions[partition].step(budget, to);
        if (step == Step.DONE) {
            keyspace.partition(partition).cut(null);
        }
        return step;
    }

    /** Returns the record for which {@link #step} returned {@code LARGE}, or null. */
    public @Nullable Large large(int partition) {
        return partitions[partition].inHand();
    }

    /** Ends the saving of the partition's large record. The caller holds the partition's lock. */
    public void settle(int partition) {
        partitions[partition].settleLarge();
    }

    /**
     * Abandons the cut: nothing more is saved. Locks each partition for one slice at a time. No thread may be in
     * another method.
     */
    public void abandon() {
        for (int p = 0; p < partitions.length; p++) {
            boolean done = false;
            while (!done) {
                Partition partition = keyspace.partition(p);
                partition.lock();
                try {
                    done = partitions[p].forget(FORGET_SEGMENTS);
                    if (done && partition.cut() == partitions[p]) {
                        partition.cut(null);
                    }
                } finally {
                    partition.unlock();
                }
            }
        }
    }

    void fail(RuntimeException cause) {
        failure = cause;
    }

    /**
     * Returns why the cut is incomplete, or null if it is intact. The reason is exhausted memory, and the caller must
     * then {@link #abandon} the cut.
     */
    public @Nullable RuntimeException failure() {
        return failure;
    }

    void hold(long bytes) {
        long now = held.addAndGet(bytes);
        if (now > heldMax.get()) {
            heldMax.accumulateAndGet(now, Math::max);
        }
    }

    /**
     * Returns the size in bytes of retired records and of replaced nodes of large collections. Any thread may call
     * this.
     */
    public long heldBytes() {
        return held.get();
    }

    /** Returns one partition's part of {@link #heldBytes()}. Any thread may call this. */
    public long heldBytes(int partition) {
        return partitions[partition].heldBytesInAll();
    }

    /** Returns the maximum of {@link #heldBytes()} so far. */
    public long heldBytesMax() {
        return heldMax.get();
    }

    /** Returns the number of retired records that were saved. It is exact only while no thread is in another method. */
    public long retiredSaved() {
        long saved = 0;
        for (PartitionCut partition : partitions) {
            saved += partition.retiredSaved();
        }
        return saved;
    }
}
