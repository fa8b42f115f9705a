package dev.torc.store;

import dev.torc.store.Change.Cause;
import dev.torc.store.curve.CurveSampler;
import dev.torc.store.curve.DeleteObserver;
import dev.torc.store.curve.MissCause;
import dev.torc.store.hashing.Key;
import dev.torc.store.prefixes.Figure;
import dev.torc.store.prefixes.PrefixCounters;

/**
 * Tells the {@link CurveSampler} and the {@link PrefixCounters} what happens to the keys of one partition. An event
 * outside their samples costs one test of a hash for each. Guarded by the partition's lock.
 */
final class SampledKeys {
    /**
     * Hits of one key in one millisecond that are reported. More change nothing, and would crowd the sampler's lock.
     */
    private static final int REPEATS_MAX = 4;

    private final Keyspace keyspace;
    private final Partition partition;
    private final long[] tags = new long[Extension.TAGS_MAX];
    private final CurveSampler sampler;
    private final PrefixCounters prefixes;
    private final long seed;
    private long lastHash;
    private long lastMs;
    private int repeats;

    SampledKeys(Keyspace keyspace, Partition partition, long seed) {
        this.keyspace = keyspace;
        this.partition = partition;
        this.sampler = keyspace.curve();
        this.prefixes = keyspace.prefixes();
        this.seed = seed;
    }

    /**
     * Counts a hit or miss for the key's prefix.
     *
     * @param serial the partition's count of such events, including this one
     * @param sign 1, or -1 to take the partition's last such event back
     */
    void count(Figure figure, long serial, int db, Key key, int sign) {
        int weight = prefixes.weight(figure, seed + serial);
        if (weight != 0) {
            countSampled(figure, db, key.address(), key.length(), sign * weight);
        }
    }

    /** Counts an eviction or expiration for the prefix of a record that is still in memory. */
    void count(Figure figure, long serial, int db, long record) {
        int weight = prefixes.weight(figure, seed + serial);
        if (weight != 0) {
            long layout = Record.layout(record);
            countSampled(figure, db, Record.keyAddress(record, layout), Record.keyLength(layout), weight);
        }
    }

    private void countSampled(Figure figure, int db, long key, int keyLength, int weight) {
        if (db != keyspace.hidden()) {
            prefixes.add(figure, db, key, keyLength, weight);
        }
    }

    /** Reports a look-up that counts as hit or miss; {@code record} is 0 for a miss. */
    void read(int db, long hash, long record, boolean isUse, long nowMs) {
        if (sampler.samples(hash)) {
            reportRead(db, hash, record, isUse, nowMs);
        }
    }

    private void reportRead(int db, long hash, long record, boolean isUse, long nowMs) {
        repeats = hash == lastHash && nowMs == lastMs && record != 0 ? repeats + 1 : 0;
        lastHash = hash;
        lastMs = nowMs;
        if (db == keyspace.hidden() || repeats >= REPEATS_MAX) {
            return;
        }
        if (record == 0) {
            sampler.missed(db, hash, isUse, nowMs);
        } else {
            long bytes = isKept(db, record) ? 0 : bytes(db, record) + LargeCollections.nodeBytes(record);
            sampler.hit(db, hash, bytes, expireAtMs(record), tags(record), isUse, nowMs);
        }
    }

    /** Reports a new record. Its value need not be written yet, unless it is a large collection. */
    void stored(int db, long hash, long record, boolean isLarge) {
        if (sampler.samples(hash)) {
            reportWrite(db, hash, record, isLarge);
        }
    }

    /** Reports a change of a key that exists. */
    void changed(int db, Key key) {
        if (sampler.samples(key.hash())) {
            long record = partition.findDeadOrAlive(db, key);
            reportWrite(db, key.hash(), record, record != 0 && LargeCollections.isLarge(record));
        }
    }

    private void reportWrite(int db, long hash, long record, boolean isLarge) {
        if (db != keyspace.hidden() && record != 0) {
            long bytes =
                    isKept(db, record) ? 0 : bytes(db, record) + (isLarge ? LargeCollections.nodeBytes(record) : 0);
            sampler.written(db, hash, bytes, expireAtMs(record), tags(record));
        }
    }

    /** Reports that a key is removed; {@code record} may be 0 if the cause alone tells why. */
    void removed(int db, long hash, long record, Cause cause) {
        if (cause == Cause.COMMAND || cause == Cause.REGION) {
            tellDeleted(db, hash);
        }
        if (sampler.samples(hash)) {
            sampler.removed(db, hash, missCause(record, cause));
        }
    }

    private MissCause missCause(long record, Cause cause) {
        if (record != 0 && partition.tags().isDead(record)) {
            return MissCause.INVALIDATED;
        }
        return switch (cause) {
            case COMMAND, REGION -> MissCause.INVALIDATED;
            case EXPIRED, FIELDS_EXPIRED, ALL_FIELDS_EXPIRED -> MissCause.EXPIRED;
            case EVICTED -> MissCause.EVICTED;
        };
    }

    /** Reports that a command deletes a missing key. */
    void outdated(int db, long hash) {
        tellDeleted(db, hash);
        dropped(db, hash);
    }

    /** Reports that a key's value is not kept because it may be stale. More memory would not have helped. */
    void dropped(int db, long hash) {
        if (sampler.samples(hash)) {
            sampler.outdated(db, hash);
        }
    }

    private void tellDeleted(int db, long hash) {
        if (sampler.deleteObserver() instanceof DeleteObserver observer) {
            observer.deleted(db, hash);
        }
    }

    /** TinyLFU evicts an entry without a size last, so the models keep state as the store does. */
    private boolean isKept(int db, long record) {
        return partition.classes.keepsState() && partition.classes.of(db, record) == KeyClass.STATE;
    }

    private long bytes(int db, long record) {
        long bytes = partition.heap.capacity(record) + (Record.isOffloaded(record) ? Record.stringLength(record) : 0);
        SecondaryIndexes indexes = keyspace.indexes();
        if (indexes == null || db != SecondaryIndexes.DB) {
            return bytes;
        }
        long layout = Record.layout(record);
        return bytes + indexes.bytesFor(Record.keyAddress(record, layout), Record.keyLength(layout));
    }

    private static long expireAtMs(long record) {
        long expireAtMs = Record.expireAtMs(record);
        return expireAtMs == Record.NEVER ? CurveSampler.NEVER : expireAtMs;
    }

    private long tags(long record) {
        int count = Extension.readTags(Record.extension(record), tags);
        return count == 0 ? 0 : tags[0] << 32 | tags[count > 1 ? 1 : 0] & 0xFFFF_FFFFL;
    }
}
