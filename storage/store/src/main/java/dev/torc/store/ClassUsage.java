package dev.torc.store;

/**
 * How the keys of a keyspace divide into classes. It is read without locks, and is valid only under a policy that keeps
 * state. Spared keys count as state.
 */
public final class ClassUsage {
    private final ClassCounts counts = new ClassCounts();
    private final long shortLivedShareBytes;
    private final long evictedShortLived;
    private final double fullness;

    public ClassUsage(Keyspace keyspace) {
        for (int i = 0; i < keyspace.partitions(); i++) {
            counts.add(keyspace.partition(i).classes.total, 1);
        }
        evictedShortLived = keyspace.sum(partition -> partition.stats().evictedShortLived);
        KeyspaceMemory memory = keyspace.memory();
        long limit = memory.maxmemory();
        shortLivedShareBytes = memory.shortLivedShareBytes();
        fullness = limit == 0 ? 0 : (double) memory.usedBytes() / limit;
    }

    public long keys(KeyClass keyClass) {
        return counts.keys(keyClass);
    }

    public long bytes(KeyClass keyClass) {
        return counts.bytes(keyClass);
    }

    /** Returns how many short-lived keys were evicted since the counters were reset. */
    public long evictedShortLived() {
        return evictedShortLived;
    }

    /** Returns how many bytes of short-lived state are safe from eviction, or 0 if memory has no limit. */
    public long shortLivedShareBytes() {
        return shortLivedShareBytes;
    }

    /**
     * Returns the fraction of {@code maxmemory} that state uses, including its proportional part of search indexes and
     * other overhead. It is 0 without a limit.
     */
    public double stateRatio() {
        long all = bytes(KeyClass.CACHE_ENTRY) + bytes(KeyClass.SHORT_LIVED) + bytes(KeyClass.STATE);
        return fullness * bytes(KeyClass.STATE) / Math.max(1, all);
    }
}
