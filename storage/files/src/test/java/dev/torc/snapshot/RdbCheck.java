package dev.torc.snapshot;

import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.CollectionReader;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Record;
import dev.torc.values.EncodingLimits;
import java.io.IOException;

/**
 * Reads an RDB file with {@link RdbWalk}, but stores nothing. It checks every item, every compressed string and the
 * checksum. It does not notice a key that occurs twice in the file.
 */
final class RdbCheck {
    /**
     * What an intact file contains.
     *
     * @param keys number of entries in all databases
     * @param expiring number of those entries that have an expiry time, past or not
     * @param bytes size of the file
     * @param hasChecksum false if the file was written without a checksum; wrong bytes within a value are not found
     *     then
     * @param unsupported keys that a load would leave out; they do not count in {@code keys}
     */
    public record Result(long keys, long expiring, long bytes, boolean hasChecksum, UnsupportedKeys unsupported) {}

    private final Scratch keys;
    private final Scratch values;
    private final CollectionReader collections;
    private long entries;
    private long expiring;
    private final UnsupportedKeys unsupported = new UnsupportedKeys();

    private RdbCheck(PageHeap pages) {
        this.keys = new Scratch(pages);
        this.values = new Scratch(pages);
        this.collections = new CollectionReader(pages, new CollectionBuffer(pages, 0, new EncodingLimits()));
    }

    /**
     * Checks a whole file.
     *
     * @param databases number of databases of the server that will load the file; entries of higher ones are refused
     * @throws RdbFormatException if the file is damaged, or has something that this version cannot load
     * @throws IOException if the source failed
     */
    public static Result run(SnapshotSource source, int databases) throws IOException {
        try (PageHeap pages = new PageHeap(PageHeap.RANGE)) {
            RdbCheck check = new RdbCheck(pages);
            RdbWalk.End end = new RdbWalk(pages, databases).run(source, check::read);
            return new Result(check.entries, check.expiring, end.bytes(), end.hasChecksum(), check.unsupported);
        }
    }

    private void read(RdbReader reader) {
        reader.key().decoded(keys);
        if (reader.type() == Record.STRING) {
            reader.value().decoded(values);
        } else {
            try {
                collections.read(reader);
            } catch (RdbFormatException e) {
                if (!e.isUnsupported()) {
                    throw e;
                }
                unsupported.add(reader, String.valueOf(e.getMessage()));
                return;
            }
        }
        entries++;
        expiring += reader.expireAtMs() == RdbReader.NONE ? 0 : 1;
    }
}
