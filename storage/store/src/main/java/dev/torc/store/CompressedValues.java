package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.StoredForm;
import dev.torc.store.hashing.Key;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes the strings of a partition between their plain and their compressed form. That is not a write: the journal,
 * listeners and the eviction state do not notice it. Guarded by the partition's lock.
 */
final class CompressedValues {
    private final Partition partition;
    private final Keyspace keyspace;

    /** Null while compression is off. */
    @Nullable CompressionQueue queue;

    long keys;
    long plainBytes;
    long storedBytes;
    long reads;

    CompressedValues(Keyspace keyspace, Partition partition) {
        this.partition = partition;
        this.keyspace = keyspace;
    }

    void used(long hash, long record) {
        if (queue != null) {
            queue.used(hash, record);
        }
    }

    void written(long hash, int length) {
        if (queue != null) {
            queue.written(hash, length);
        }
    }

    void databasesSwapped() {
        if (queue != null) {
            queue.databasesSwapped();
        }
    }

    /** Returns the address of a string's plain bytes: in its record, or else in the codec. It needs no lock. */
    long plainAddress(long record, Codec codec) {
        long value = Record.valueAddress(record);
        return Record.isCompressed(record)
                ? codec.decompress(dictionaryOf(record), value, Record.storedLength(record))
                : value;
    }

    private Dictionary dictionaryOf(long record) {
        return Objects.requireNonNull(keyspace.compression())
                .dictionaries()
                .get(StoredForm.dictionary(Record.trailer(record)));
    }

    /**
     * Counts a read of a compressed record, and returns the record to read. A hot string becomes plain if it fits
     * without an eviction. With compression off, any string does while there is plenty of room.
     *
     * @param mayReplace false if the caller still holds the record from an earlier lookup
     */
    long forReading(int db, Key key, long record, boolean mayReplace) {
        reads++;
        KeyspaceMemory memory = keyspace.memory();
        long bytes = partition.memory().plainBytes(record);
        boolean prefersPlain = queue == null ? memory.hasPlentyOfRoom(bytes) : queue.isHot(key.hash());
        // A cache that evicts never has headroom. What this partition has yet to publish must still fit.
        long spareBytes = partition.stats().evicted() > 0 && memory.mayEvict(db, record)
                ? memory.publishStep()
                : memory.maxmemory() / Compression.HEADROOM_SHARE;
        if (!mayReplace || !prefersPlain || !memory.tryReserveRoom(bytes, spareBytes)) {
            return record;
        }
        try {
            return inflate(db, key, record);
        } finally {
            memory.releaseRoom(bytes);
        }
    }

    /** Returns a key's record with a plain value, which may replace the given one. */
    long inflate(int db, Key key, long record) {
        if (record == 0 || !Record.isCompressed(record)) {
            return record;
        }
        int length = Record.stringLength(record);
        try (PackedValue plain = new PackedValue(keyspace.pages())) {
            long target = copy(record, plain.of(partition, record).address(), length, Record.expireAtMs(record), 0);
            partition.stringWritten(db, key, length);
            return replace(db, key.hash(), record, target);
        }
    }

    /** Replaces a string by an equal one in {@link StoredForm}. */
    void store(int db, long hash, long record, long stored, int length) {
        store(db, hash, record, stored, length, Record.expireAtMs(record), 0);
    }

    /** Copies a compressed record, with another expiry time and spare bytes for an extension. */
    long rewrite(int db, long hash, long record, long expireAtMs, int room) {
        return store(db, hash, record, Record.valueAddress(record), Record.storedLength(record), expireAtMs, room);
    }

    /** Compresses a key's fresh copy of a compressed string, by reusing the source's bytes. */
    void copied(int db, Key key, long source) {
        long record = partition.findDeadOrAlive(db, key);
        if (record != 0) {
            store(db, key.hash(), record, Record.valueAddress(source), Record.storedLength(source));
        }
    }

    /** Applies a SET from a base snapshot whose value is in {@link StoredForm}. The keyspace must have no sink. */
    long load(int db, Key key, Change set, long extension, long nowMs) {
        long record = partition.place(
                db, key, Record.STRING, set.encoding(), set.valueLength(), set.expireAtMs(), extension, nowMs);
        Memory.copy(set.value(), Record.valueAddress(record), set.valueLength());
        Record.markCompressed(record, set.trailer());
        count(record, 1);
        return record;
    }

    private long store(int db, long hash, long record, long stored, int length, long expireAtMs, int room) {
        long target = copy(record, stored, length, expireAtMs, room);
        Record.markCompressed(target, StoredForm.trailerOf(stored, length));
        return replace(db, hash, record, target);
    }

    private long copy(long record, long value, int length, long expireAtMs, int room) {
        long target = partition.allocateLike(record, length, expireAtMs, room);
        Memory.copy(value, Record.valueAddress(target), length);
        return target;
    }

    private long replace(int db, long hash, long record, long target) {
        count(target, 1);
        count(record, -1);
        partition.replace(db, hash, record, target);
        return target;
    }

    /** Counts a record that enters (1) or leaves (-1) the index, if it is compressed. */
    void count(long record, int sign) {
        if (!Record.isCompressed(record)) {
            return;
        }
        keys += sign;
        plainBytes += (long) sign * Record.stringLength(record);
        storedBytes += (long) sign * Record.storedLength(record);
        if (sign > 0) {
            dictionaryOf(record).retain();
        } else {
            dictionaryOf(record).release();
        }
    }
}
