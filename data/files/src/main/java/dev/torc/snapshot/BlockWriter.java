package dev.torc.snapshot;

import dev.torc.journal.Effects;
import dev.torc.memory.PageHeap;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.store.AccessHistory;
import dev.torc.store.Change;
import dev.torc.store.Cut;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.OffloadedStringReader;
import dev.torc.store.PackedValue;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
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
    private final RdbWriter rdb;
    private final PackedValue packed;
    private final BlockFinisher finisher;
    private @Nullable Block block;
    private int blockDb;
    private long saved;
    private final @Nullable OffloadedStringReader ssdReader;

    /** @param ssdReader reads values that are on the SSD only; null if there is none */
    BlockWriter(
            PageHeap pages, BlockQueue blocks, Snapshot.Options options, @Nullable OffloadedStringReader ssdReader) {
        this.blocks = blocks;
        this.ssdReader = ssdReader;
        this.rdb = RdbWriter.forFile(options.compress());
        this.asEntries = options.asEntries();
        this.packed = new PackedValue(pages);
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
            SsdTier.Place place = from.place();
            if (place != null && ssdReader != null) {
                long value = ssdReader.read(place, from::nextPlaces);
                if (value == 0) {
                    from.pass(); // the key has gone since the snapshot began
                    continue;
                }
                copy.value(copy.type(), copy.encoding(), value, place.length());
            }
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
        Block to = blockFor(rdb.entryRoom(copy.type(), copy.keyLength(), copy.value(), copy.valueLength()));
        if (to != null) {
            head(to, copy.db(), copy.extension(), copy.expireAtMs(), copy.history());
            rdb.entry(copy.type(), copy.encoding(), copy.key(), copy.keyLength(), copy.value(), copy.valueLength());
            to.used = (int) (rdb.position() - to.address);
        }
        return to != null;
    }

    /**
     * Serialises everything of a large entry except its type, key and value, and hands the block to the file's writer
     * at once.
     */
    private boolean saveHead(Cut.Large large, Copies from) {
        Block to = blockFor(0);
        if (to == null) {
            return false;
        }
        if (!asEntries) {
            long layout = Record.layout(large.record());
            long expireAtMs = Record.expireAtMs(large.record(), layout);
            head(to, large.db(), Record.extension(large.record(), layout), expireAtMs, from.largeHistory());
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

    private void head(Block to, int db, long extension, long expireAtMs, int history) {
        rdb.to(to.address + to.used, to.room());
        boolean isHidden = db == Keyspace.HIDDEN;
        int shownDb = isHidden ? 0 : db;
        if (shownDb != blockDb) {
            rdb.selectDb(shownDb);
            blockDb = shownDb;
        }
        if (extension != 0) {
            rdb.extension(extension);
        }
        if (isHidden) {
            rdb.hidden(expireAtMs);
        } else if (expireAtMs != Record.NEVER) {
            rdb.expireAt(expireAtMs);
        }
        if (AccessHistory.idleSeconds(history) >= 0) {
            rdb.idle(AccessHistory.idleSeconds(history));
        } else if (AccessHistory.frequency(history) >= 0) {
            rdb.frequency(AccessHistory.frequency(history));
        }
    }

    /** Frees the memory, and ends the use of the SSD. */
    void close() {
        packed.close();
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
