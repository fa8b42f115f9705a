package dev.torc.snapshot;

import dev.torc.journal.Effects;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.Crc64;
import dev.torc.snapshot.rdb.ModuleWriter;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.snapshot.rdb.StreamPieces;
import dev.torc.store.Change;
import dev.torc.store.Cut;
import dev.torc.store.FrozenCollection;
import dev.torc.store.PackedValue;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBytes;
import java.io.IOException;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Writes an RDB file's bytes in order and sums them up. The keys and values of large entries are written from where
 * they lie in memory. The thread that writes the file also compresses these values, as nobody waits for it.
 */
final class FileEncoder implements Encoder {
    /**
     * Maximum size in bytes of a large value's compressed form. A value that does not fit is stored uncompressed, so
     * memory is bounded.
     */
    static final int COMPRESSED_MAX = 8 << 20;

    private final PageHeap pages;
    private final @Nullable SsdTier tier;
    private final Snapshot.Options options;
    private final RdbWriter rdb;
    private final StreamPieces streams = new StreamPieces();
    private final Scratch compressed;
    private final ModuleWriter modules;
    private final LongAdder leftOut;
    private long crc;

    /** When the first field of the hash that is being written expires. */
    private long earliestMs;

    private SnapshotSink sink = (_, _) -> {};

    /** The memory of the current block, in which {@link #rdb} gathers bytes until the next {@link #flush}. */
    private long gathered;

    /** @param leftOut counts the opaque values that are incomplete or damaged */
    FileEncoder(PageHeap pages, @Nullable SsdTier tier, Snapshot.Options options, LongAdder leftOut) {
        this.tier = tier;
        this.pages = pages;
        this.compressed = new Scratch(pages);
        this.options = options;
        this.rdb = RdbWriter.forFile(options.compress());
        this.modules = new ModuleWriter(pages, rdb);
        this.leftOut = leftOut;
    }

    @Override
    public void write(Block block, SnapshotSink to) throws IOException {
        begin(block, to);
        crc = Crc64.combine(crc, block.sum, block.used);
        sink.write(block.address, block.used);
        if (block.expanding != null) {
            try (NativeBuffer set = NativeBuffer.copyOf(block.expanding)) {
                plainBytes(new Effects().of(set.address(), set.size()).next());
            }
        } else if (block.large != null && Record.hasCollection(block.large.record())) {
            collection(block.large, block.largeHistory);
        } else if (block.large != null) {
            plainBytes(block.large, block.largeHistory);
        }
    }

    /** Writes a string or an opaque value, which may be on the SSD only. */
    private void plainBytes(Cut.Large large, int history) throws IOException {
        long record = large.record();
        long layout = Record.layout(record);
        try (PackedValue value = new PackedValue(pages)) {
            if (value.of(large.partition(), record).isLost() && tier != null) {
                tier.drop(SsdTier.place(large.partition(), large.db(), record));
                throw new IOException("a value on the SSD cannot be read");
            }
            plainBytes(new Change()
                    .begin(Change.Effect.SET, Change.Cause.COMMAND, large.db(), 0)
                    .key(Record.keyAddress(record, layout), Record.keyLength(layout))
                    .value(Record.type(record), 0, value.address(), value.length())
                    .expireAtMs(Record.expireAtMs(record, layout))
                    .extension(Record.extension(record, layout))
                    .history(history));
        }
    }

    private void plainBytes(Change set) throws IOException {
        if (set.type() == Record.STRING) {
            head(set);
            value(set.value(), set.valueLength());
            return;
        }
        boolean[] hasBegun = {false};
        try {
            modules.write(new OpaqueBytes().of(set.value(), set.valueLength()), (address, length) -> {
                if (!hasBegun[0]) {
                    hasBegun[0] = true;
                    head(set);
                }
                put(address, length);
            });
        } catch (DamagedValueException e) {
            if (hasBegun[0]) {
                throw e;
            }
            leftOut.increment();
        }
    }

    /** Writes all of an entry but its value. */
    private void head(Change set) throws IOException {
        rdb.to(gathered, Block.BYTES).attributes(set.db(), set.extension(), set.expireAtMs(), set.history());
        rdb.entryHead(set.type(), set.keyLength());
        flush();
        put(set.key(), set.keyLength());
    }

    private void collection(Cut.Large large, int history) throws IOException {
        long record = large.record();
        long layout = Record.layout(record);
        int type = Record.type(record);
        rdb.attributes(large.db(), Record.extension(record, layout), Record.expireAtMs(record, layout), history);
        Kind kind = Kind.of(type);
        try (FrozenCollection collection = FrozenCollection.of(large, RdbWriter.isBackwards(kind), pages)) {
            if (kind == Kind.STREAM) {
                collection.read(rows -> rdb.streamHead(streams.begin(rows), Record.keyLength(layout)));
                key(large);
                streamPieces(collection);
                streams.beginActiveTimes();
                streamPieces(collection);
            } else {
                rdb.entryHead(type, Record.keyLength(layout));
                key(large);
                elements(kind, collection);
            }
        }
    }

    private void begin(Block block, SnapshotSink to) {
        sink = to;
        gathered = block.address;
        rdb.to(gathered, Block.BYTES);
    }

    private void flush() throws IOException {
        put(gathered, rdb.position() - gathered);
        rdb.to(gathered, Block.BYTES);
    }

    /** Writes the entry's head, which the block's memory holds, and then its key. */
    private void key(Cut.Large large) throws IOException {
        long layout = Record.layout(large.record());
        flush();
        put(Record.keyAddress(large.record(), layout), Record.keyLength(layout));
    }

    /** Writes a stream's pieces. Each piece is made under the partition's lock, which takes some microseconds. */
    private void streamPieces(FrozenCollection collection) throws IOException {
        boolean[] hasMore = {true};
        while (hasMore[0]) {
            collection.read(rows -> hasMore[0] = streams.next(rows));
            if (hasMore[0] && streams.isString()) {
                value(streams.address(), (int) streams.length());
            } else if (hasMore[0]) {
                put(streams.address(), streams.length());
            }
        }
    }

    /** Writes a collection's elements one by one. The block's memory gathers them into larger writes. */
    private void elements(Kind kind, FrozenCollection collection) throws IOException {
        if (kind == Kind.EXPIRING_HASH) {
            collection.read(hash -> earliestMs = earliestMs(hash));
            rdb.time(earliestMs);
        }
        rdb.length(collection.count());
        for (Collection piece = collection.next(); piece != null; piece = collection.next()) {
            elements(kind, piece);
        }
        flush();
    }

    private static long earliestMs(Collection hash) {
        double first = hash.score(hash.entry(0));
        return first == Kind.NEVER ? 0 : (long) first;
    }

    private void elements(Kind kind, Collection piece) throws IOException {
        boolean backwards = RdbWriter.isBackwards(kind);
        for (int n = 0; n < piece.count(); n++) {
            long entry = piece.entry(backwards ? piece.count() - 1 - n : n);
            if (kind == Kind.EXPIRING_HASH) {
                rdb.fieldTime(piece.score(entry), earliestMs);
            }
            string(piece.name(entry), piece.nameLength(entry));
            if (kind.hasValue()) {
                string(piece.value(entry), piece.valueLength(entry));
            }
            if (kind.isScored() && kind != Kind.EXPIRING_HASH) {
                rdb.score(piece.score(entry));
            }
        }
    }

    private void string(long address, int length) throws IOException {
        if (rdb.position() - gathered + length + RdbWriter.ITEM_ROOM > Block.BYTES) {
            flush();
        }
        if (length + RdbWriter.ITEM_ROOM > Block.BYTES) {
            value(address, length);
        } else {
            rdb.string(address, length);
        }
    }

    private void value(long value, int length) throws IOException {
        long from = value;
        int stored =
                options.compress() ? rdb.compress(value, length, compressed.room(COMPRESSED_MAX), COMPRESSED_MAX) : 0;
        if (stored > 0) {
            rdb.compressedHead(stored, length);
            from = compressed.room(stored);
        } else {
            rdb.length(length);
            stored = length;
        }
        flush();
        put(from, stored);
    }

    @Override
    public void end(Block block, SnapshotSink to) throws IOException {
        begin(block, to);
        rdb.end();
        flush();
        rdb.checksum(crc);
        flush();
    }

    private void put(long address, long length) throws IOException {
        if (options.checksum()) {
            crc = Crc64.update(crc, address, length);
        }
        sink.write(address, length);
    }

    @Override
    public void close() {
        compressed.close();
        modules.close();
    }
}
