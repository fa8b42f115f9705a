package dev.torc.store;

import dev.torc.store.curve.CurveSampler;
import java.util.function.ToLongFunction;

/** The exact figures of a keyspace that the {@link CurveSampler} builds on. They are read without locks. */
record StoreFigures(Keyspace keyspace) implements CurveSampler.Store {
    @Override
    public long hits() {
        return sum(PartitionStats::hits);
    }

    @Override
    public long misses() {
        return sum(PartitionStats::misses);
    }

    @Override
    public long evictions() {
        return sum(PartitionStats::evicted);
    }

    private long sum(ToLongFunction<PartitionStats> counter) {
        long sum = 0;
        for (int i = 0; i < keyspace.partitions(); i++) {
            sum += counter.applyAsLong(keyspace.partition(i).stats());
        }
        return sum;
    }

    @Override
    public long changes() {
        return keyspace.changes();
    }

    @Override
    public long keys() {
        return keyspace.size();
    }

    @Override
    public long usedBytes() {
        // Without a limit, the total lags behind by megabytes.
        return maxmemory() == 0
                ? keyspace.memory().usedBytesNow()
                : keyspace.memory().usedBytes();
    }

    @Override
    public long maxmemory() {
        return keyspace.memory().maxmemory();
    }

    @Override
    public long ssdBytes() {
        SsdTier tier = keyspace.ssd();
        return tier == null ? 0 : tier.valueBytes();
    }
}
