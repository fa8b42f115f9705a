package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.Scratch;
import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.RunningCommand;
import dev.torc.store.compression.StoredForm;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.CollectionHead;
import dev.torc.values.Kind;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes the values of a partition between their plain and their compressed form. That is not a write: the journal,
 * listeners and the eviction state do not notice it. Guarded by the partition's lock.
 */
final class CompressedValues {
    /** From this length on, a value may have been a tree, and outweighs many cold entries. */
    private static final int LONG_BYTES = 16 << 10;

    private final Partition partition;
    private final Keyspace keyspace;
    private final PackedValue decompressed;
    private @Nullable CollectionView trees;

    /** Holds the value that was last unpacked for a reader without a buffer of its own. */
    private final Scratch buffer;

    /** Null while compression is off. */
    @Nullable CompressionQueue queue;

    long keys;
    long plainBytes;
    long storedBytes;
    long reads;

    CompressedValues(Keyspace keyspace, Partition partition) {
        this.partition = partition;
        this.keyspace = keyspace;
        this.decompressed = new PackedValue(keyspace.pages());
        this.buffer = new Scratch(keyspace.pages());
    }

    boolean isActive() {
        return queue != null;
    }

    /** Counts a lookup of a plain value. A compressed one counts only if it is {@linkplain #usedBy needed}. */
    void used(int db, Key key, long record) {
        if (queue != null && !Record.isCompressed(record) && queue.used(key.hash(), record)) {
            askPrimaryForRoom(db, key);
        }
    }

    /**
     * A replica cannot evict, and is as full as its primary. It gets the room for a costly value when the primary keeps
     * the same value plain, so it asks for that for as long as the value is in use.
     */
    private void askPrimaryForRoom(int db, Key key) {
        if (keyspace.isHeld(Keyspace.Hold.REPLICA)) {
            keyspace.sharedUses().readAtCost(partition.number(), db, key);
        }
    }

    /** Takes another node's {@link #askPrimaryForRoom}. */
    void usedByReplica(long hash, long record) {
        if (queue != null && !keyspace.isHeld(Keyspace.Hold.REPLICA)) {
            queue.usedByReplica(hash, record);
        }
    }

    /** Counts a command's use of a compressed record, which is costly if it changes the value or reads a part. */
    void usedBy(RunningCommand command, long hash, long record, boolean isCostly) {
        if (queue != null) {
            queue.usedBy(command, hash, record, isCostly);
        }
    }

    /** Offers a new plain value of any type for compression. */
    void written(int db, long hash, long record) {
        if (keyspace.compression() != null && queue != null && db != keyspace.hidden()) {
            queue.written(hash, record);
        }
    }

    /** Takes a record that a write is about to edit or replace, or 0. */
    void changing(long hash, long record) {
        if (record != 0 && Record.isCompressed(record) && queue != null) {
            queue.usedAtCost(hash, Record.stringLength(record));
        }
    }

    /** Returns the length of a value's plain bytes in one piece, or -1 if such values are never compressed. */
    int compressibleLength(long record) {
        if (!Record.isCompressibleType(Record.type(record)) || Record.isOffloaded(record)) {
            return -1;
        }
        long length = Record.stringLength(record);
        if (LargeCollections.isLarge(record)) {
            if (CollectionHead.count(Kind.HASH, Record.valueAddress(record)) > StoredForm.MAX_FIELDS) {
                return -1;
            }
            length = tree(record).packedLength();
        }
        // A hash must remain compressible when HEXPIRE adds an expiry time to each field.
        int reserve = Record.type(record) == Record.HASH ? StoredForm.MAX_FIELDS * Long.BYTES : 0;
        return length + reserve > StoredForm.MAX_LENGTH ? -1 : (int) length;
    }

    private Collection tree(long record) {
        trees = trees == null ? new CollectionView() : trees;
        return trees.open(partition, record);
    }

    void databasesSwapped() {
        if (queue != null) {
            queue.databasesSwapped();
        }
    }

    /** Returns the address of a record's plain bytes. Those of a compressed one are valid until the next call. */
    long plainAddress(long record) {
        if (!Record.isCompressed(record)) {
            return Record.valueAddress(record);
        }
        try (decompressed) {
            int length = Record.stringLength(record);
            long copy = buffer.room(length);
            Memory.copy(decompressed.plainAddress(keyspace, record), copy, length);
            return copy;
        }
    }

    void releaseBuffer() {
        buffer.close();
    }

    /** Returns the address of a value's {@link #compressibleLength} bytes, valid until the next call. */
    long packedAddress(long record, Codec codec) {
        return Record.isCompressed(record)
                ? codec.decompress(dictionaryOf(record), Record.valueAddress(record), Record.storedLength(record))
                : packedAddress(record);
    }

    private long packedAddress(long record) {
        if (LargeCollections.isLarge(record)) {
            Collection hash = tree(record);
            long packed = buffer.room(hash.packedLength());
            hash.copyPacked(0, hash.count(), packed);
            return packed;
        }
        return Record.valueAddress(record);
    }

    Dictionary dictionaryOf(long record) {
        return Objects.requireNonNull(keyspace.compression())
                .dictionaries()
                .get(StoredForm.dictionary(Record.trailer(record)));
    }

    /**
     * Counts a read of a compressed record, and returns the record to read. A hot value becomes plain if there is room
     * for it, and with compression off any value does.
     *
     * @param mayReplace false if the caller still holds the record from an earlier lookup
     */
    long forReading(int db, Key key, long record, boolean mayReplace) {
        reads++;
        if (queue != null && queue.isCostly(key.hash())) {
            askPrimaryForRoom(db, key);
        }
        return mayReplace ? promote(db, key.hash(), record) : record;
    }

    /** Counts a search result as a use of its value, which becomes plain once it is hot. */
    void foundBySearch(int db, Key key, long record) {
        if (queue != null) {
            queue.used(key.hash(), record);
        }
        if (Record.isCompressed(record)) {
            promote(db, key.hash(), record);
        }
    }

    /** Whether a record is compressed and should stay so through an edit, see {@link HashDraft}. */
    boolean takesDraft(int db, Key key, long record) {
        if (!Record.isCompressed(record) || !HashDraft.takes(record)) {
            return false;
        }
        return !prefersPlain(key.hash(), record)
                || keyspace.memory().isShortOf(partition.memory().plainBytes(record) + spareBytes(key.hash()));
    }

    private boolean prefersPlain(long hash, long record) {
        return queue == null ? keyspace.memory().hasPlentyOfRoom(Record.stringLength(record)) : queue.isHot(hash);
    }

    /**
     * Returns how much memory must stay free when a value becomes plain. It is negative if colder entries may be
     * evicted instead, which the next commands do: for a costly value, or in a cache that evicts anyway. A replica's
     * costly values may take the excess that it tolerates, until its primary has {@linkplain #askPrimaryForRoom made
     * room}.
     */
    private long spareBytes(long hash) {
        KeyspaceMemory memory = keyspace.memory();
        long headroom = memory.maxmemory() / Compression.HEADROOM_SHARE;
        if (queue != null && keyspace.isHeld(Keyspace.Hold.REPLICA) && queue.isCostly(hash)) {
            return -headroom;
        }
        boolean mayEvict = queue != null
                && memory.canEvict()
                && (queue.isCostly(hash) || partition.stats().evicted() > 0);
        return mayEvict ? -headroom - StoredForm.MAX_LENGTH : headroom;
    }

    /** Makes a compressed record plain if it should be and there is room, and returns the key's record. */
    long promote(int db, long hash, long record) {
        if (!prefersPlain(hash, record)) {
            return record;
        }
        KeyspaceMemory memory = keyspace.memory();
        long growth = Math.max(0, partition.memory().plainBytes(record) - Record.storedLength(record));
        if (!memory.tryReserveRoom(growth, spareBytes(hash))) {
            return record;
        }
        try {
            return inflateForReads(db, hash, record);
        } finally {
            memory.releaseRoom(growth);
        }
    }

    /** Makes a record plain, and a long hash a tree again, because searching it would miss the CPU's caches. */
    private long inflateForReads(int db, long hash, long record) {
        try (decompressed) {
            long plain = decompressed.plainAddress(keyspace, record);
            int length = Record.stringLength(record);
            long expireAtMs = Record.expireAtMs(record);
            LargeCollections.Made made = Record.type(record) == Record.HASH && length >= LONG_BYTES
                    ? partition.collections().makeInOrder(keyspace.hasher().valueSeed(), plain, length)
                    : null;
            if (made == null) {
                return inflated(db, hash, record, copy(record, plain, length, expireAtMs, 0));
            }
            long tree;
            try (made) {
                try {
                    tree = copy(record, made.base(), made.length(), expireAtMs, 0);
                } catch (MemoryExhaustedException e) {
                    made.discard(Record.HASH);
                    throw e;
                }
            }
            inflated(db, hash, record, tree);
            partition.classes().resized(db, tree, LargeCollections.nodeBytes(tree));
            return tree;
        }
    }

    /**
     * Returns the size by which eviction judges a record. A long value that is plain for its costly uses counts as a
     * short one, or it would be the first victim of the evictions that make room for it.
     */
    long evictionBytes(long record, long bytes) {
        return bytes >= LONG_BYTES && queue != null && queue.isCostly(partition.hashOf(record))
                ? StoredForm.MIN_LENGTH
                : bytes;
    }

    /** Returns a key's record with a plain value, which may replace the given one. */
    long inflate(int db, Key key, long record) {
        if (record == 0 || !Record.isCompressed(record)) {
            return record;
        }
        try (decompressed) {
            return inflate(db, key, record, decompressed.plainAddress(keyspace, record), Record.stringLength(record));
        }
    }

    /**
     * Replaces a compressed record by its plain bytes. A hash stays packed until an edit, so its fields keep their
     * order.
     */
    long inflate(int db, Key key, long record, long plain, int length) {
        return inflated(db, key.hash(), record, copy(record, plain, length, Record.expireAtMs(record), 0));
    }

    /** Replaces a compressed record by a new, plain one, whose value need not be complete yet. */
    long inflated(int db, long hash, long record, long target) {
        if (queue != null) {
            queue.inflated(hash, record);
        }
        return replace(db, hash, record, target);
    }

    /** Compresses a key's value without releasing the lock, unless it is hot. */
    void compressNow(int db, long hash) {
        long record = partition.index(db) instanceof Index index ? index.recordWithHash(hash) : 0;
        int length = record == 0 || Record.isCompressed(record) ? -1 : compressibleLength(record);
        if (length >= StoredForm.MIN_LENGTH && (queue == null || !queue.isHot(hash))) {
            try {
                compress(db, hash, record, packedAddress(record), length);
            } catch (MemoryExhaustedException _) {
                // The command has succeeded, and its value stays plain.
            }
        }
    }

    /** Compresses a key's compressed value again with the current dictionary, without releasing the lock. */
    void recompress(int db, long hash) {
        long record = partition.index(db) instanceof Index index ? index.recordWithHash(hash) : 0;
        if (record != 0 && Record.isCompressed(record)) {
            compress(db, hash, record, plainAddress(record), Record.stringLength(record));
        }
    }

    /** Compresses a record's new bytes without releasing the lock, and returns the record that has them. */
    long compress(int db, long hash, long record, long plain, int length) {
        long[] result = {0};
        Objects.requireNonNull(keyspace.compression()).withCodec((dictionary, codec) -> {
            codec.setInput(plain, length);
            int stored = finish(codec, record, codec.compress(dictionary, false));
            result[0] = store(db, hash, record, codec.compressed(), stored);
        });
        return result[0];
    }

    /**
     * Completes a codec's result for a record, and returns its length. Every lookup of a hash with field TTLs needs the
     * first field's expiry time, so that stays readable.
     */
    static int finish(Codec codec, long record, int storedLength) {
        return Record.type(record) == Record.EXPIRING_HASH
                ? codec.expose(storedLength, CollectionHead.PACKED)
                : storedLength;
    }

    /** Replaces a value by one in {@link StoredForm}. */
    long store(int db, long hash, long record, long stored, int length) {
        return store(db, hash, record, stored, length, Record.expireAtMs(record), 0);
    }

    /** Copies a compressed record, with another expiry time and spare bytes for an extension. */
    long rewrite(int db, long hash, long record, long expireAtMs, int room) {
        return store(db, hash, record, Record.valueAddress(record), Record.storedLength(record), expireAtMs, room);
    }

    /** Compresses a key's fresh copy of a compressed value, by reusing the source's bytes. */
    void copied(int db, Key key, long source) {
        long record = partition.findDeadOrAlive(db, key);
        if (record != 0) {
            store(db, key.hash(), record, Record.valueAddress(source), Record.storedLength(source));
        }
    }

    /** Applies a SET from a base snapshot whose value is in {@link StoredForm}. The keyspace must have no sink. */
    long load(int db, Key key, Change set, long extension, long nowMs) {
        long record = partition.place(
                db, key, set.type(), set.encoding(), set.valueLength(), set.expireAtMs(), extension, nowMs);
        Memory.copy(set.value(), Record.valueAddress(record), set.valueLength());
        Record.markCompressed(record, set.type(), set.trailer());
        count(record, 1);
        return record;
    }

    private long store(int db, long hash, long record, long stored, int length, long expireAtMs, int room) {
        long target = copy(record, stored, length, expireAtMs, room);
        Record.markCompressed(target, Record.type(record), StoredForm.trailerOf(stored, length));
        return replace(db, hash, record, target);
    }

    private long copy(long record, long value, int length, long expireAtMs, int room) {
        long target = partition.allocateLike(record, length, expireAtMs, room);
        Memory.copy(value, Record.valueAddress(target), length);
        return target;
    }

    private long replace(int db, long hash, long record, long target) {
        count(target, 1);
        partition.discardValue(record);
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
