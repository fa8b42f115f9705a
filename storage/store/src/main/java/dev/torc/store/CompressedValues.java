package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionaries;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.StoredForm;
import dev.torc.store.hashing.Key;
import java.util.Objects;

/**
 * Changes the strings of a partition between their plain and their compressed form. That is not a write: the journal,
 * listeners and the eviction state do not notice it. Guarded by the partition's lock.
 */
public final class CompressedValues {
    private final Partition partition;
    private final Keyspace keyspace;

    long keys;
    long plainBytes;
    long storedBytes;
    long reads;

    CompressedValues(Partition partition) {
        this.partition = partition;
        this.keyspace = partition.keyspace;
    }

    private Dictionaries dictionaries() {
        return Objects.requireNonNull(keyspace.compression()).dictionaries();
    }

    /** Returns the address of a string's plain bytes: in its record, or else in the codec. It needs no lock. */
    public long plainAddress(long record, Codec codec) {
        long value = Record.valueAddress(record, Record.layout(record));
        return Record.isCompressed(record)
                ? codec.decompress(dictionaryOf(record), value, Record.storedLength(record))
                : value;
    }

    private Dictionary dictionaryOf(long record) {
        return dictionaries().get(StoredForm.dictionary(Record.trailer(record)));
    }

    /**
     * Returns the record that a command should read instead of a compressed one. A hot string becomes plain, unless
     * that would cause a cache's first eviction. With compression off, any string does while there is plenty of room.
     */
    public long forReading(int db, Key key, long record) {
        reads++;
        KeyspaceMemory memory = keyspace.memory();
        CompressionQueue queue = partition.compressionQueue;
        boolean becomesPlain = queue == null
                ? memory.hasPlentyOfRoom()
                : queue.isHot(key.hash())
                        && (!memory.isShortOf(
                                        Record.stringLength(record) + memory.maxmemory() / Compression.HEADROOM_SHARE)
                                || partition.stats().evicted > 0 && memory.mayEvict(db, record));
        return becomesPlain ? inflate(db, key, record) : record;
    }

    /** Returns a key's record with a plain value, which may replace the given one. */
    public long inflate(int db, Key key, long record) {
        if (record == 0 || !Record.isCompressed(record)) {
            return record;
        }
        int length = Record.stringLength(record);
        try (PackedValue plain = new PackedValue(keyspace.pages())) {
            long target = copy(record, plain.of(partition, record).address(), length, expiryOf(record), 0);
            partition.stringWritten(db, key, length);
            return replace(db, key.hash(), record, target);
        }
    }

    /** Replaces a string by an equal one in {@link StoredForm}. */
    void store(int db, long hash, long record, long stored, int length) {
        store(db, hash, record, stored, length, expiryOf(record), 0);
    }

    /** Copies a compressed record, with another expiry time and spare bytes for an extension. */
    long rewrite(int db, long hash, long record, long expireAtMs, int room) {
        return store(
                db,
                hash,
                record,
                Record.valueAddress(record, Record.layout(record)),
                Record.storedLength(record),
                expireAtMs,
                room);
    }

    /** Stores a copy of another key's compressed string. The journal gets the plain bytes. */
    public void setCopy(int db, Key key, long source, long nowMs) {
        long layout = Record.layout(source);
        try (PackedValue plain = new PackedValue(keyspace.pages())) {
            plain.of(partition, source);
            partition.setExtended(
                    db,
                    key,
                    Record.STRING,
                    Record.encoding(source),
                    plain.address(),
                    plain.length(),
                    expiryOf(source),
                    Record.extension(source, layout),
                    nowMs);
        }
        long record = partition.findDeadOrAlive(db, key);
        if (record != 0) {
            store(db, key.hash(), record, Record.valueAddress(source, layout), Record.storedLength(source));
        }
    }

    /** Applies a SET from a base snapshot whose value is in {@link StoredForm}. The keyspace must have no sink. */
    void load(int db, Key key, Change set, long extension, long nowMs) {
        long record = partition.place(
                db, key, Record.STRING, set.encoding(), set.valueLength(), set.expireAtMs(), extension, nowMs);
        Memory.copy(set.value(), Record.valueAddress(record, Record.layout(record)), set.valueLength());
        Record.markCompressed(record, set.trailer());
        count(record, 1);
        partition.reporter.loaded(db, key, record);
        partition.extensions().deleteIfInvalidated(db, key, extension);
    }

    private long store(int db, long hash, long record, long stored, int length, long expireAtMs, int room) {
        long target = copy(record, stored, length, expireAtMs, room);
        Record.markCompressed(target, StoredForm.trailerOf(stored, length));
        return replace(db, hash, record, target);
    }

    private long copy(long record, long value, int length, long expireAtMs, int room) {
        long target = partition.allocateLike(record, length, expireAtMs, room);
        Memory.copy(value, Record.valueAddress(target, Record.layout(target)), length);
        return target;
    }

    private long replace(int db, long hash, long record, long target) {
        count(target, 1);
        count(record, -1);
        partition.replace(db, hash, record, target);
        return target;
    }

    private static long expiryOf(long record) {
        return Record.expireAtMs(record, Record.layout(record));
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
