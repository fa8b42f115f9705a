package dev.torc.snapshot;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.Crc64;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.snapshot.rdb.RdbReader.Item;
import java.io.IOException;

/**
 * Shows the entries of an RDB file one after the other, and checks the file's checksum. It uses 1 MiB of memory, or up
 * to twice the size of the longest item.
 */
public final class RdbWalk {
    /** Receives entries. The reader's key and value are valid until the call returns. */
    @FunctionalInterface
    public interface Visitor {
        void entry(RdbReader reader) throws IOException;

        /** Receives a library of functions. The reader's value is its text. */
        default void function(RdbReader reader) throws IOException {}

        /** Receives the number of Redis's search indexes. Their definitions are passed over. */
        default void searchIndexes(long count) {}

        /** Receives a fact about the whole file. The reader's key is its name. */
        default void aux(RdbReader reader) throws IOException {}
    }

    /**
     * @param bytes size of the file
     * @param hasChecksum false if the file was written without a checksum; wrong bytes within a value are not found
     *     then
     */
    public record End(long bytes, boolean hasChecksum) {}

    private static final int WINDOW_BYTES = 1 << 20;

    private final PageHeap pages;
    private final int databases;
    private final RdbReader reader = new RdbReader();
    private Scratch window;

    /** @param databases number of databases; entries of higher ones are refused */
    public RdbWalk(PageHeap pages, int databases) {
        this.databases = databases;
        this.pages = pages;
        this.window = new Scratch(pages);
    }

    /**
     * Walks through a whole file. Call it only once for each walk.
     *
     * @throws RdbFormatException if the file is damaged, or has something that this version cannot load
     * @throws IOException if the source or the visitor failed
     */
    public End run(SnapshotSource source, Visitor visitor) throws IOException {
        long size = WINDOW_BYTES;
        long filled = 0;
        long sum = 0;
        try {
            for (long offset = 0; ; offset = reader.offset()) {
                long address = window.room(size);
                filled += source.beginRead(address + filled, size - filled).complete();
                boolean atEnd = filled < size;
                reader.window(address, filled, offset, atEnd);
                boolean isLast = items(visitor) == Item.END;
                long used = reader.offset() - offset;
                sum = Crc64.update(sum, address, used - (isLast && reader.hasChecksum() ? Long.BYTES : 0));
                filled -= used;
                if (isLast) {
                    SnapshotLoader.requireEnd(source, atEnd, filled, reader.offset());
                    SnapshotLoader.checkSum(reader.checksum(), sum, reader.offset());
                    return new End(reader.offset(), reader.checksum() != 0);
                } else if (used == 0) {
                    size = grow(size);
                } else {
                    new MemoryRange().set(address, size).copy(address + used, address, filled);
                }
            }
        } finally {
            window.close();
        }
    }

    /** Doubles the full window, for an item that does not fit. Returns the new size. */
    private long grow(long size) {
        ChunkWindows.requireItemFits(size, reader.offset());
        try (Scratch full = window) {
            window = new Scratch(pages);
            long address = window.room(2 * size);
            new MemoryRange().set(address, 2 * size).copy(full.room(size), address, size);
        }
        return 2 * size;
    }

    private Item items(Visitor visitor) throws IOException {
        while (true) {
            Item item = reader.next();
            switch (item) {
                case NEED_MORE, END -> {
                    return item;
                }
                case SELECT_DB -> SnapshotLoader.checkDatabase(reader, databases);
                case ENTRY -> {
                    if (!reader.isHidden()) {
                        visitor.entry(reader);
                    }
                }
                case FUNCTION -> visitor.function(reader);
                case AUX -> visitor.aux(reader);
                case SEARCH_INDEXES -> visitor.searchIndexes(reader.size());
                case RESIZE_DB, PASSED -> {}
            }
        }
    }
}
