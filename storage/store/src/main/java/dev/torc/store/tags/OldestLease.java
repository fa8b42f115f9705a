package dev.torc.store.tags;

import java.util.function.LongSupplier;

/**
 * Knows a number that is not above that of the oldest lease in any partition, so that an invalidation reads one word
 * instead of all partitions. A new lease lowers it at once. Only {@link #recount} raises it. Any thread.
 */
public final class OldestLease {
    public static final long NONE = Long.MAX_VALUE;

    private final LongSupplier ofPartitions;
    private volatile long since = NONE;
    private volatile boolean isCounting;

    /** @param ofPartitions returns the lowest number that a partition has published, or {@link #NONE} */
    public OldestLease(LongSupplier ofPartitions) {
        this.ofPartitions = ofPartitions;
    }

    public long since() {
        return since;
    }

    /**
     * Learns a number that a partition has just published. A count that begins later finds it there. One that is under
     * way may have missed it, and is waited for.
     */
    public void announce(long number) {
        if (isCounting || number < since) {
            synchronized (this) {
                since = Math.min(since, number);
            }
        }
    }

    /** Forgets the leases that have ended. Reads all partitions, without their locks, unless there was no lease. */
    public synchronized void recount() {
        if (since == NONE) {
            return;
        }
        isCounting = true;
        since = ofPartitions.getAsLong();
        isCounting = false;
    }
}
