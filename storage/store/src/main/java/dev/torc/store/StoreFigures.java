package dev.torc.store;

import dev.torc.store.curve.CurveSampler;

/** The exact figures of a keyspace that the {@link CurveSampler} builds on. They are read without locks. */
record StoreFigures(Keyspace keyspace) implements CurveSampler.Store {
    @Override
    public long hits() {
        return keyspace.sum(partition -> partition.stats().hits());
    }

    @Override
    public long misses() {
        return keyspace.sum(partition -> partition.stats().misses());
    }

    @Override
    public long evictions() {
        return keyspace.sum(partition -> partition.stats().evicted());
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
    public long stateBytes() {
        return keyspace.sum(
                partition -> partition.classes.keepsState() ? partition.classes.total.bytes(KeyClass.STATE) : 0);
    }

    @Override
    public long ssdBytes() {
        SsdTier tier = keyspace.ssd();
        return tier == null ? 0 : tier.valueBytes();
    }
}
