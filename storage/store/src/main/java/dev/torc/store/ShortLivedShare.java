package dev.torc.store;

/**
 * Decides whether short-lived state competes with cache entries for memory, from the sizes that the partitions have
 * published.
 *
 * <p>Its share is 25% of the limit. If state leaves less than that, the share shrinks so that a cache which fills with
 * SET NX still gets no OOM. It never falls below 1/16 of the limit, so that a growing backlog ends in OOM rather than
 * in evicted locks.
 *
 * <p>A partition publishes under its lock. Any thread may read.
 */
final class ShortLivedShare {
    private static final int MAX_DIVISOR = 4;
    private static final int MIN_DIVISOR = 16;

    /** The share shrinks when cache entries and free memory together have less than the limit divided by this. */
    private static final int CACHE_DIVISOR = 32;

    final PartitionSizes cacheEntries;
    private final PartitionSizes shortLived;

    ShortLivedShare(int partitions) {
        cacheEntries = new PartitionSizes(partitions);
        shortLived = new PartitionSizes(partitions);
    }

    void publish(int partition, ClassCounts counts) {
        cacheEntries.set(partition, counts.bytes(KeyClass.CACHE_ENTRY));
        shortLived.set(partition, counts.bytes(KeyClass.SHORT_LIVED));
    }

    /** Returns how much eviction can free before the share begins to shrink. It is negative once it has. */
    long spareBytes(long limit) {
        return cacheEntries.total() + Math.max(0, shortLived.total() - limit / MAX_DIVISOR) - limit / CACHE_DIVISOR;
    }

    /** @param freeBytes includes what compression may still free, so that no lock is evicted for a plain value */
    long bytes(long limit, long freeBytes) {
        long room = freeBytes + cacheEntries.total() + shortLived.total();
        return Math.clamp(room - limit / CACHE_DIVISOR, limit / MIN_DIVISOR, limit / MAX_DIVISOR);
    }

    boolean isExceeded(long limit, long freeBytes) {
        return shortLived.total() > bytes(limit, freeBytes);
    }
}
