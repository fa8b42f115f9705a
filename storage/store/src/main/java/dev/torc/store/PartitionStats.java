package dev.torc.store;

import dev.torc.store.prefixes.Figure;

/**
 * A partition's counters, written under its lock. Other threads read them without the lock, and get values that are
 * slightly out of date.
 */
public final class PartitionStats {
    private final PartitionCounters frequent;

    long expired;
    long evicted;
    long evictedShortLived;
    long expiredFields;

    /** Number of writes to a part of a string. Never reset. */
    long partialWrites;

    final long[] volatileKeys;

    /** @param databases number of databases that entries are evicted from; one more is hidden */
    PartitionStats(PartitionCounters frequent, int databases) {
        this.frequent = frequent;
        this.volatileKeys = new long[databases + 1];
    }

    void addChanges(long count) {
        frequent.changes += count;
    }

    /** Returns the number of changes by commands. Emptying a database counts each of its keys. Never reset. */
    public long changes() {
        return frequent.changes;
    }

    /** Returns how often a thread had to wait for the partition's lock. */
    public long lockWaits() {
        return frequent.lockWaits;
    }

    public long hits() {
        return frequent.hits;
    }

    public long misses() {
        return frequent.misses;
    }

    public long expired() {
        return expired;
    }

    public long evicted() {
        return evicted;
    }

    /** Returns one of the {@link Figure#COUNTERS}. */
    long count(Figure figure) {
        return switch (figure) {
            case HITS -> hits();
            case MISSES -> misses();
            case EVICTIONS -> evicted;
            case EXPIRATIONS -> expired;
            case KEYS, BYTES, UNEVICTABLE_BYTES -> throw new IllegalArgumentException(figure + " counts no events");
        };
    }

    /** Returns the number of fields of hashes that have expired. */
    public long expiredFields() {
        return expiredFields;
    }

    /** Swaps the counters of two databases. */
    void swap(int a, int b) {
        long keys = volatileKeys[a];
        volatileKeys[a] = volatileKeys[b];
        volatileKeys[b] = keys;
    }

    /** Returns whether no key with an expiry time can be evicted. */
    boolean hasNoVolatileKeys() {
        for (int db = 0; db < volatileKeys.length - 1; db++) {
            if (volatileKeys[db] != 0) {
                return false;
            }
        }
        return true;
    }

    /** Resets the counters that CONFIG RESETSTAT clears. */
    public void reset() {
        frequent.hits = 0;
        frequent.misses = 0;
        frequent.lockWaits = 0;
        expired = 0;
        evicted = 0;
        evictedShortLived = 0;
        expiredFields = 0;
    }
}
