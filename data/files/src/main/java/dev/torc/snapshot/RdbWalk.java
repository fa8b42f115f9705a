package dev.torc.snapshot;

import dev.torc.memory.PageHeap;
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

        /** Receives a fact about the whole file. The reader's key is its name. */
        default void aux(RdbReader reader) throws IOException {}
    }

    /**
     * @param bytes size of the file
     * @param hasChecksum false if the file was written without a checksum; wrong bytes within a value are not found
     *     then
     */
    public record End(long bytes, boolean hasChecksum) {}

    private final int databases;
    private final RdbReader reader = new RdbReader();
    private final Window window;
    private boolean atEnd;
    private long sum;

    /** @param databases number of databases; entries of higher ones are refused */
    public RdbWalk(PageHeap pages, int databases) {
        this.databases = databases;
        this.window = new Window(pages);
    }

    /**
     * Walks through a whole file. Call it only once for each walk.
     *
     * @throws RdbFormatException if the file is damaged, or has something that this version cannot load
     * @throws IOException if the source or the visitor failed
     */
    public End run(SnapshotSource source, Visitor visitor) throws IOException {
        long offset = 0;
        try (window) {
            while (true) {
                atEnd = atEnd || window.fill(source);
                reader.window(window.address(), window.filled(), offset, atEnd);
                Item item = items(visitor);
                long used = reader.offset() - offset;
                if (item == Item.END) {
                    sum = Crc64.update(sum, window.address(), used - (reader.hasChecksum() ? Long.BYTES : 0));
                    return end(source, used);
                }
                if (used == 0) {
                    window.grow(offset);
                    continue;
                }
                sum = Crc64.update(sum, window.address(), used);
                window.drop(used);
                offset += used;
            }
        }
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
                case RESIZE_DB, PASSED -> {}
            }
        }
    }

    private End end(SnapshotSource source, long used) throws IOException {
        long end = reader.offset();
        SnapshotLoader.requireEnd(source, atEnd, window.filled() - used, end);
        SnapshotLoader.checkSum(reader.checksum(), sum, end);
        return new End(end, reader.checksum() != 0);
    }
}
