package dev.torc.store;

/**
 * Knows a number that is not above the {@link PartitionTags#loadsSince} of any partition, so that an invalidation reads
 * one word instead of all partitions. A new lease lowers it at once. Only {@link #recount} raises it. Any thread.
 */
final class OldestLease {
    private final Keyspace keyspace;
    private volatile long since = PartitionTags.NO_LOADS;
    private volatile boolean isCounting;

    OldestLease(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    long since() {
        return since;
    }

    /**
     * Learns a number that a partition has just published. A count that begins later finds it there. One that is under
     * way may have missed it, and is waited for.
     */
    void announce(long number) {
        if (isCounting || number < since) {
            synchronized (this) {
                since = Math.min(since, number);
            }
        }
    }

    /** Forgets the leases that have ended. Reads all partitions, without their locks, unless there was no lease. */
    synchronized void recount() {
        if (since == PartitionTags.NO_LOADS) {
            return;
        }
        isCounting = true;
        long oldest = PartitionTags.NO_LOADS;
        for (int i = 0; i < keyspace.partitions(); i++) {
            oldest = Math.min(oldest, keyspace.partition(i).tags().loadsSince());
        }
        since = oldest;
        isCounting = false;
    }
}
