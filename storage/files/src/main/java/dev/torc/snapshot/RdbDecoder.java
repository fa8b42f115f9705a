package dev.torc.snapshot;

import dev.torc.journal.EffectChunk;
import dev.torc.journal.Effects;
import dev.torc.journal.Replay;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.CollectionReader;
import dev.torc.snapshot.rdb.ModuleReader;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.snapshot.rdb.RdbReader.Item;
import dev.torc.store.AccessHistory;
import dev.torc.store.Change;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Keyspace;
import dev.torc.store.Origin;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Slots;
import dev.torc.values.Collection;
import dev.torc.values.opaque.OpaqueBytes;

/**
 * Decodes the entries in parts of an RDB file. One worker at a time uses it.
 *
 * <p>Redis writes its keys in random order. Small ones become effects for the lanes of a {@link Replay}, which share no
 * partition and look up many keys at once. The decoder itself stores large entries, and those that follow one of the
 * same slot, as most do in Torc's own files. For these, a lane would save less than the copy costs.
 */
final class RdbDecoder implements AutoCloseable {
    /**
     * What all decoders of a file share.
     *
     * @param expiredBeforeMs entries that expired before this time are left out
     * @param afterEntry called after each entry, with no partition locked
     * @param unsupported collects the keys whose values cannot be stored
     * @param keepsLengthsOnly see {@link SnapshotLoader#keepLengthsOnly}
     */
    record Load(
            Keyspace keyspace,
            long nowMs,
            long expiredBeforeMs,
            Runnable afterEntry,
            UnsupportedKeys unsupported,
            boolean keepsLengthsOnly)
            implements Replay.Applier {
        /** Stores the entry of a SET that a decoder has made. */
        @Override
        public void apply(Change set, Key key, long atMs) {
            int db = keyspace.inner(set.db());
            Partition partition = keyspace.partitionOf(key.set(set.key(), set.keyLength(), keyspace.hasher()));
            partition.lock();
            try {
                partition.set(db, key, set, set.extension(), atMs);
                AccessHistory.restore(partition, db, key, set.history(), atMs);
            } finally {
                partition.unlock();
            }
            keyspace.moveSurplus();
            afterEntry.run();
        }
    }

    /** Maximum size in bytes of an effect that goes to a lane. */
    private static final int SMALL_BYTES = 1 << 10;

    /** Room for the effects of one part. Further entries are stored at once. */
    private static final int EFFECTS_BYTES = 2 * Replay.CHUNK_BYTES;

    private static final int PREPARED_BYTES = 1 << 20;

    private final Load load;
    private final Keyspace keyspace;
    private final RdbReader reader = new RdbReader();
    private final Change set = new Change();
    private final Key key = new Key();
    private final NativeBuffer lengthOnly = NativeBuffer.automatic(Integer.BYTES);
    private final Scratch keys;
    private final Scratch values;
    private final CollectionBuffer buffer;
    private final CollectionReader collections;
    private final ModuleReader modules;
    private long effects;
    private long effectBytes;
    private long unpreparedBytes;
    private int lastSlot;
    private long loaded;
    private long expired;
    private boolean assumesOrigins;

    RdbDecoder(Load load) {
        this.load = load;
        this.keyspace = load.keyspace;
        this.keys = new Scratch(keyspace.pages());
        this.values = new Scratch(keyspace.pages());
        this.buffer = new CollectionBuffer(keyspace);
        this.collections = new CollectionReader(keyspace.pages(), buffer);
        this.modules = new ModuleReader(keyspace.pages());
    }

    /** Returns the reader, which the caller points at the next part. */
    RdbReader reader() {
        return reader;
    }

    void assumesOrigins(boolean assumes) {
        assumesOrigins = assumes;
    }

    long loaded() {
        return loaded;
    }

    long expired() {
        return expired;
    }

    /** Decodes all entries in the reader's window. */
    void decode(EffectChunk chunk) {
        effects = chunk.spare().room(EFFECTS_BYTES);
        effectBytes = 0;
        for (Item item = reader.next(); item != Item.NEED_MORE && item != Item.END; item = reader.next()) {
            if (item == Item.ENTRY) {
                entry();
            }
        }
        chunk.add(effects, effectBytes);
        values.limit(Replay.CHUNK_BYTES);
    }

    private void entry() {
        long expireAtMs = reader.expireAtMs();
        if (expireAtMs != RdbReader.NONE && load.expiredBeforeMs > expireAtMs) {
            expired++;
            load.afterEntry.run();
            return;
        }
        long name = reader.key().decoded(keys);
        int nameLength = reader.key().length();
        int db = reader.isHidden() ? Keyspace.HIDDEN : reader.db();
        set.begin(Change.Effect.SET, Change.Cause.COMMAND, db, Slots.of(name, nameLength))
                .key(name, nameLength)
                .expireAtMs(expireAtMs)
                .extension(reader.extension())
                .history(history());
        try {
            if (reader.type() == Record.STRING) {
                string();
            } else if (Record.isOpaqueType(reader.type())) {
                opaque();
            } else {
                collection();
            }
        } catch (RdbFormatException e) {
            if (!e.isUnsupported()) {
                throw e;
            }
            load.unsupported.add(reader, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the entry's {@link AccessHistory}. No server writes both a frequency and an idle time. */
    private int history() {
        if (reader.frequency() != RdbReader.NONE) {
            return AccessHistory.ofFrequency(reader.frequency());
        }
        return reader.idleSeconds() != RdbReader.NONE
                ? AccessHistory.ofIdleSeconds(reader.idleSeconds())
                : AccessHistory.NONE;
    }

    private void string() {
        long value = reader.value().decoded(values);
        int length = reader.value().length();
        if (assumesOrigins && set.db() != Keyspace.HIDDEN) {
            set.extension(Origin.assume(set.extension(), value, length, set.expireAtMs()));
        }
        if (load.keepsLengthsOnly) {
            lengthOnly.putInt(0, length);
            value = lengthOnly.address();
            length = Integer.BYTES;
        }
        store(set.value(Record.STRING, 0, value, length));
    }

    private void opaque() {
        OpaqueBytes value = modules.read(reader);
        int length = load.keepsLengthsOnly ? OpaqueBytes.BODY : value.length(); // no journal builds on such a file
        store(set.value(reader.type(), 0, value.address(0, length), length));
    }

    private void collection() {
        Collection value = collections.read(reader);
        if (value.isLarge()) {
            storeTree();
        } else if (!value.isEmpty()) { // Redis also leaves out empty collections: such keys cannot exist
            store(set.value(
                    reader.type(),
                    buffer.encoding(),
                    value.space().base(),
                    value.space().length()));
        }
    }

    private void store(Change entry) {
        long size = Effects.size(entry);
        boolean isScattered = entry.slot() != lastSlot;
        lastSlot = entry.slot();
        if (isScattered && size <= SMALL_BYTES && effectBytes + size <= EFFECTS_BYTES) {
            Effects.write(entry, effects + effectBytes);
            effectBytes += size;
        } else {
            prepareFor(size);
            load.apply(entry, key, load.nowMs);
        }
        loaded++;
    }

    private void storeTree() {
        int db = keyspace.inner(set.db());
        Partition partition = keyspace.partitionOf(key.set(set.key(), set.keyLength(), keyspace.hasher()));
        partition.runLocked(() -> {
            buffer.store(db, key, partition, set.expireAtMs(), set.extension(), load.nowMs);
            AccessHistory.restore(partition, db, key, set.history(), load.nowMs);
        });
        keyspace.moveSurplus();
        load.afterEntry.run();
        loaded++;
    }

    /** Keeps huge pages ready within a part, because compressed values need many times the part's size. */
    private void prepareFor(long bytes) {
        unpreparedBytes += bytes;
        if (unpreparedBytes >= PREPARED_BYTES) {
            unpreparedBytes = 0;
            keyspace.pages().prepareBulk(PREPARED_BYTES);
        }
    }

    @Override
    public void close() {
        keys.close();
        values.close();
        collections.close();
        modules.close();
        buffer.close();
    }
}
