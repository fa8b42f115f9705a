package dev.torc.snapshot;

import dev.torc.journal.Effects;
import dev.torc.memory.PageHeap;
import dev.torc.snapshot.rdb.ModuleWriter;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.store.Change;
import dev.torc.store.Cut;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.PackedValue;
import dev.torc.store.Record;
import dev.torc.store.ssd.OffloadedStringReader;
import dev.torc.store.ssd.Place;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBytes;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Serialises copied records into blocks, as RDB or as effects. Each block names the database of its first entry, so
 * blocks may be written in any order.
 */
final class BlockWriter {
    private static final int NO_DB = -1;

    /** Room for SELECTDB and for everything of an entry except its key and value. */
    private static final int HEAD_ROOM = 7 * RdbWriter.ITEM_ROOM + Extension.BYTES_MAX;

    private final BlockQueue blocks;
    private final boolean asEntries;
    private final SnapshotCompression compression;
    private final RdbWriter rdb;
    private final PackedValue packed;
    private final ModuleWriter modules;
    private final LongAdder leftOut;
    private final BlockFinisher finisher;
    private @Nullable Block block;
    private int blockDb;
    private long saved;
    private final @Nullable OffloadedStringReader ssdReader;

    /**
     * @param ssdReader reads values that are on the SSD only; null if there is none
     * @param leftOut counts the opaque values that RDB cannot hold, as they are incomplete or damaged
     */
    BlockWriter(
            PageHeap pages,
            BlockQueue blocks,
            Snapshot.Options options,
            SnapshotCompression compression,
            @Nullable OffloadedStringReader ssdReader,
            LongAdder leftOut) {
        this.blocks = blocks;
        this.compression = compression;
        this.ssdReader = ssdReader;
        this.rdb = RdbWriter.forFile(options.compress());
        this.asEntries = options.asEntries();
        this.packed = new PackedValue(pages);
        this.modules = new ModuleWriter(pages, rdb);
        this.leftOut = leftOut;
        this.finisher = new BlockFinisher(pages, options);
    }

    /** Entries serialised so far. */
    long saved() {
        return saved;
    }

    /**
     * Serialises copies until none is left or no block is free.
     *
     * @return whether all copies are serialised
     */
    boolean serialise(Copies from) {
        for (Change copy = from.next(asEntries); copy != null; copy = from.next(asEntries)) {
            Place place = from.place();
            if (place != null && ssdReader != null) {
                long value = ssdReader.read(place, from::nextPlaces);
                if (value == 0) {
                    from.pass(); // the key has gone since the snapshot began
                    continue;
                }
                copy.value(copy.type(), copy.encoding(), value, place.length());
            }
            compression.prepare(copy, packed);
            if (!(asEntries ? saveEffect(copy) : saveRdb(copy))) {
                return false;
            }
            saved++;
            from.pass();
        }
        Cut.Large large = from.large();
        return large == null || saveHead(large, from);
    }

    private boolean saveEffect(Change copy) {
        packed.of(copy.type(), copy.value(), copy.valueLength());
        copy.value(copy.type(), copy.encoding(), packed.address(), packed.length());
        int size = (int) Effects.size(copy);
        Block to = blockFor(size);
        if (to != null) {
            Effects.write(copy, to.address + to.used);
            to.used += size;
        }
        return to != null;
    }

    private boolean saveRdb(Change copy) {
        if (Record.isOpaqueType(copy.type())) {
            return saveOpaque(copy);
        }
        Block to = blockFor(rdb.entryRoom(copy.type(), copy.keyLength(), copy.value(), copy.valueLength()));
        if (to != null) {
            select(to, copy.db());
            rdb.attributes(copy.db(), copy.extension(), copy.expireAtMs(), copy.history());
            rdb.entry(copy.type(), copy.encoding(), copy.key(), copy.keyLength(), copy.value(), copy.valueLength());
            to.used = (int) (rdb.position() - to.address);
        }
        return to != null;
    }

    private boolean saveOpaque(Change copy) {
        OpaqueBytes value =
                packed.of(copy.type(), copy.value(), copy.valueLength()).bytes();
        OpaqueBytes encoded;
        try {
            encoded = modules.encode(value);
        } catch (DamagedValueException e) {
            leftOut.increment();
            return true;
        }
        long bytes = (long) RdbWriter.ITEM_ROOM + copy.keyLength() + encoded.length();
        boolean fits = HEAD_ROOM + bytes <= Block.BYTES;
        Block to = blockFor(fits ? bytes : 0);
        if (to == null) {
            return false;
        }
        select(to, copy.db());
        if (fits) {
            rdb.attributes(copy.db(), copy.extension(), copy.expireAtMs(), copy.history());
            rdb.moduleEntry(copy.key(), copy.keyLength(), encoded);
        }
        to.used = (int) (rdb.position() - to.address);
        if (!fits) {
            to.expanding = Effects.toArray(copy);
            seal();
        }
        return true;
    }

    /** Serialises the database of a large entry, and hands the block to the file's writer at once. */
    private boolean saveHead(Cut.Large large, Copies from) {
        Block to = blockFor(0);
        if (to == null) {
            return false;
        }
        if (!asEntries) {
            select(to, large.db());
            to.used = (int) (rdb.position() - to.address);
        }
        to.largeHistory = from.largeHistory();
        to.large = large;
        saved++;
        seal();
        return true;
    }

    /** Returns a block with room for an entry whose key and value take {@code bytes}, or null if no block is free. */
    private @Nullable Block blockFor(long bytes) {
        if (block != null && block.room() < HEAD_ROOM + bytes) {
            seal();
        }
        if (block == null) {
            block = blocks.take();
            blockDb = NO_DB;
        }
        return block;
    }

    /** Points the writer at a block, and selects a database there. */
    private void select(Block to, int db) {
        rdb.to(to.address + to.used, to.room());
        int shownDb = db == Keyspace.HIDDEN ? 0 : db;
        if (shownDb != blockDb) {
            rdb.selectDb(shownDb);
            blockDb = shownDb;
        }
    }

    /** Frees the memory, and ends the use of the SSD. */
    void close() {
        packed.close();
        modules.close();
        finisher.close();
        if (ssdReader != null) {
            ssdReader.close();
        }
    }

    private void seal() {
        if (block != null) {
            finisher.finish(block);
        }
        handOver();
    }

    /** Hands the current block to the file's writer as it is. Takes no time, so the caller may hold a lock. */
    void handOver() {
        Block full = block;
        if (full != null) {
            blocks.seal(full);
            block = null;
        }
    }
}
