package dev.torc.snapshot;

import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.Crc64;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.snapshot.rdb.StreamPieces;
import dev.torc.store.Cut;
import dev.torc.store.FrozenCollection;
import dev.torc.store.PackedValue;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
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
    private long crc;

    /** When the first field of the hash that is being written expires. */
    private long earliestMs;

    private final AtomicLong bytesWritten = new AtomicLong();

    FileEncoder(PageHeap pages, @Nullable SsdTier tier, Snapshot.Options options) {
        this.tier = tier;
        this.pages = pages;
        this.compressed = new Scratch(pages);
        this.options = options;
        this.rdb = new RdbWriter(options.compress());
    }

    @Override
    public long bytesWritten() {
        return bytesWritten.get();
    }

    @Override
    public void write(Block block, SnapshotSink sink) throws IOException {
        put(sink, block.address, block.used);
        Cut.Large large = block.large;
        if (large == null) {
            return;
        }
        int type = Record.type(large.record());
        long layout = Record.layout(large.record());
        if (type == Record.STRING) {
            rdb.to(block.address, Block.BYTES).entryHead(type, Record.keyLength(layout));
            key(sink, large, block.address);
            if (Record.isAway(large.record())) {
                away(sink, large, block.address);
            } else {
                value(sink, Record.valueAddress(large.record(), layout), Record.valueLength(layout), block.address);
            }
            return;
        }
        Kind kind = Kind.of(type);
        try (FrozenCollection collection = FrozenCollection.of(large, RdbWriter.isBackwards(kind), pages)) {
            rdb.to(block.address, Block.BYTES);
            if (kind == Kind.STREAM) {
                collection.read(rows -> rdb.streamHead(streams.begin(rows), Record.keyLength(layout)));
                key(sink, large, block.address);
                streamPieces(sink, collection, block.address);
                streams.beginActiveTimes();
                streamPieces(sink, collection, block.address);
            } else {
                rdb.entryHead(type, Record.keyLength(layout));
                key(sink, large, block.address);
                elements(sink, kind, collection, block.address);
            }
        }
    }

    /** Writes the entry's head, which the block's memory holds, and then its key. */
    private void key(SnapshotSink sink, Cut.Large large, long block) throws IOException {
        long layout = Record.layout(large.record());
        put(sink, block, rdb.position() - block);
        put(sink, Record.keyAddress(large.record(), layout), Record.keyLength(layout));
        rdb.to(block, Block.BYTES);
    }

    /** Writes a string that is on the SSD only. */
    private void away(SnapshotSink sink, Cut.Large large, long block) throws IOException {
        try (PackedValue value = new PackedValue(pages)) {
            value.of(large.partition(), large.record());
            if (value.isLost() && tier != null) {
                tier.drop(SsdTier.place(large.partition(), large.db(), large.record()));
                throw new IOException("a value on the SSD cannot be read");
            }
            value(sink, value.address(), value.length(), block);
        }
    }

    /** Writes a stream's pieces. Each piece is made under the partition's lock, which takes some microseconds. */
    private void streamPieces(SnapshotSink sink, FrozenCollection collection, long block) throws IOException {
        boolean[] hasMore = {true};
        while (hasMore[0]) {
            collection.read(rows -> hasMore[0] = streams.next(rows));
            if (hasMore[0] && streams.isString()) {
                value(sink, streams.address(), (int) streams.length(), block);
                rdb.to(block, Block.BYTES);
            } else if (hasMore[0]) {
                put(sink, streams.address(), streams.length());
            }
        }
    }

    /** Writes a collection's elements one by one. The block's memory gathers them into larger writes. */
    private void elements(SnapshotSink sink, Kind kind, FrozenCollection collection, long block) throws IOException {
        if (kind == Kind.EXPIRING_HASH) {
            collection.read(hash -> earliestMs = earliestMs(hash));
            rdb.time(earliestMs);
        }
        rdb.length(collection.count());
        for (Collection piece = collection.next(); piece != null; piece = collection.next()) {
            elements(sink, kind, piece, block);
        }
        put(sink, block, rdb.position() - block);
    }

    private static long earliestMs(Collection hash) {
        double first = hash.score(hash.entry(0));
        return first == Kind.NEVER ? 0 : (long) first;
    }

    private void elements(SnapshotSink sink, Kind kind, Collection piece, long block) throws IOException {
        boolean backwards = RdbWriter.isBackwards(kind);
        for (int n = 0; n < piece.count(); n++) {
            long entry = piece.entry(backwards ? piece.count() - 1 - n : n);
            if (kind == Kind.EXPIRING_HASH) {
                rdb.fieldTime(piece.score(entry), earliestMs);
            }
            string(sink, piece.name(entry), piece.nameLength(entry), block);
            if (kind.hasValue()) {
                string(sink, piece.value(entry), piece.valueLength(entry), block);
            }
            if (kind.isScored() && kind != Kind.EXPIRING_HASH) {
                rdb.score(piece.score(entry));
            }
        }
    }

    private void string(SnapshotSink sink, long address, int length, long block) throws IOException {
        if (rdb.position() - block + length + RdbWriter.ITEM_ROOM > Block.BYTES) {
            put(sink, block, rdb.position() - block);
            rdb.to(block, Block.BYTES);
        }
        if (length + RdbWriter.ITEM_ROOM > Block.BYTES) {
            value(sink, address, length, block);
            rdb.to(block, Block.BYTES);
        } else {
            rdb.string(address, length);
        }
    }

    /** @param head memory for the bytes that stand before the value */
    private void value(SnapshotSink sink, long value, int length, long head) throws IOException {
        long from = value;
        int stored =
                options.compress() ? rdb.compress(value, length, compressed.room(COMPRESSED_MAX), COMPRESSED_MAX) : 0;
        if (stored > 0) {
            rdb.compressedHead(stored, length);
            from = compressed.room(stored);
        } else {
            rdb.stringHead(length);
            stored = length;
        }
        put(sink, head, rdb.position() - head);
        put(sink, from, stored);
    }

    @Override
    public void end(Block block, SnapshotSink sink) throws IOException {
        rdb.to(block.address, Block.BYTES).end();
        put(sink, block.address, 1);
        rdb.checksum(crc);
        put(sink, block.address + 1, rdb.position() - block.address - 1);
    }

    private void put(SnapshotSink sink, long address, long length) throws IOException {
        if (options.checksum()) {
            crc = Crc64.update(crc, address, length);
        }
        sink.write(address, length);
        bytesWritten.addAndGet(length);
    }

    @Override
    public void close() {
        compressed.close();
    }
}
