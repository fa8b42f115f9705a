package dev.torc.snapshot;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.CollectionReader;
import dev.torc.snapshot.rdb.Crc64;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.snapshot.rdb.RdbReader.Item;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.History;
import dev.torc.store.Key;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A part of a file that contains whole items, and the work to load it. The thread that reads the file fills the part,
 * and a worker runs it. The worker then puts it back into the queue of free parts.
 */
final class LoaderPart implements Runnable {
    /** The checksum of one part. The sums of all parts are combined to the file's checksum. */
    static final class Sum {
        long crc;
        final long length;

        Sum(long length) {
            this.length = length;
        }
    }

    private static final int PREPARED_BYTES = 1 << 20;

    private final Keyspace keyspace;
    private final long nowMs;
    private final long expiredBeforeMs;
    private final Runnable afterEntry;
    private final UnsupportedKeys unsupported;
    private final Queue<LoaderPart> free;
    private final RdbReader reader = new RdbReader();
    private final Key key = new Key();
    private final PageHeap pages;
    private final Window window;
    private final Scratch keys;
    private final Scratch values;
    private final CollectionBuffer buffer;
    private final CollectionReader collections;

    /** Memory for a string's length if that is stored in its place, otherwise null. */
    private @Nullable NativeBuffer lengthOnly;

    private Sum sum = new Sum(0);
    private long offset;
    private long loaded;
    private long expired;
    private long unpreparedBytes;
    private volatile @Nullable RuntimeException failure;

    /** @param unsupported collects the keys whose values cannot be stored */
    LoaderPart(
            Keyspace keyspace,
            long nowMs,
            long expiredBeforeMs,
            Runnable afterEntry,
            UnsupportedKeys unsupported,
            Queue<LoaderPart> free) {
        this.unsupported = unsupported;
        this.keyspace = keyspace;
        this.nowMs = nowMs;
        this.expiredBeforeMs = expiredBeforeMs;
        this.afterEntry = afterEntry;
        this.free = free;
        this.pages = keyspace.pages();
        this.keys = new Scratch(pages);
        this.values = new Scratch(pages);
        this.window = new Window(pages);
        this.buffer = new CollectionBuffer(keyspace);
        this.collections = new CollectionReader(pages, buffer);
    }

    // ---- the thread that reads the file

    /** See {@link SnapshotLoader#keepLengthsOnly}. */
    void keepLengthsOnly() {
        lengthOnly = NativeBuffer.automatic(Integer.BYTES);
    }

    /** Returns the part's bytes. They are whole items once {@link #prepare} was called. */
    Window window() {
        return window;
    }

    /**
     * Sets what the worker loads: the first {@code length} bytes of the window. Entries belong to {@code fileDb} until
     * the file selects another database.
     */
    Sum prepare(RdbReader ahead, int fileVersion, int fileDb, long fileOffset, long length) {
        reader.resume(ahead, fileVersion, fileDb);
        offset = fileOffset;
        sum = new Sum(length);
        return sum;
    }

    /** Throws the exception that a worker failed with, if any. */
    void rethrow() {
        RuntimeException e = failure;
        if (e != null) {
            throw e;
        }
    }

    long loaded() {
        return loaded;
    }

    long expired() {
        return expired;
    }

    void close() {
        window.close();
        keys.close();
        values.close();
        collections.close();
        buffer.close();
    }

    // ---- a worker

    @Override
    public void run() {
        try {
            // Make huge pages ready for the records. Otherwise each small page costs a page fault.
            pages.prepareBulk();
            sum.crc = Crc64.update(0, window.address(), sum.length);
            reader.window(window.address(), sum.length, offset, false);
            Item item = reader.next();
            while (item != Item.NEED_MORE && item != Item.END) {
                if (item == Item.ENTRY) {
                    store();
                    afterEntry.run();
                }
                item = reader.next();
            }
        } catch (RuntimeException e) {
            failure = e;
        } catch (Error e) {
            failure = new IllegalStateException("loading failed: " + e, e);
        } finally {
            window.clear();
            free.add(this);
        }
    }

    private void store() {
        long expireAtMs = reader.expireAtMs();
        if (expireAtMs != RdbReader.NONE && expiredBeforeMs > expireAtMs) {
            expired++;
            return;
        }
        key.set(reader.key().decoded(keys), reader.key().length(), keyspace.hasher());
        boolean isString = reader.type() == Record.STRING;
        long value = isString ? reader.value().decoded(values) : 0;
        if (!isString && isLeftOut()) {
            return;
        }
        int length = isString ? reader.value().length() : 0;
        if (lengthOnly != null) {
            value = lengthOnly.address();
            lengthOnly.putInt(0, length);
            length = Integer.BYTES;
        }
        prepareFor(length);
        Partition partition = keyspace.partitionOf(key);
        partition.lock();
        try {
            if (isString) {
                partition.setExtended(
                        db(), key, Record.STRING, 0, value, length, expireAtMs, reader.extension(), nowMs);
            } else {
                buffer.store(db(), key, partition, expireAtMs, reader.extension(), nowMs);
            }
            if (reader.idleSeconds() != RdbReader.NONE) {
                History.restore(partition, db(), key, History.ofIdleSeconds(reader.idleSeconds()), nowMs);
            }
            if (reader.frequency() != RdbReader.NONE) {
                History.restore(partition, db(), key, History.ofFrequency(reader.frequency()), nowMs);
            }
        } finally {
            partition.unlock();
        }
        keyspace.moveSurplus();
        loaded++;
    }

    /** Keeps huge pages ready within a part, because compressed values need many times the part's size. */
    private void prepareFor(int bytes) {
        unpreparedBytes += bytes;
        if (unpreparedBytes >= PREPARED_BYTES) {
            unpreparedBytes = 0;
            pages.prepareBulk();
        }
    }

    /** Returns the entry's database. */
    private int db() {
        return reader.isHidden() ? keyspace.hidden() : reader.db();
    }

    /** Reads a collection, and returns true if nothing is to be stored. */
    private boolean isLeftOut() {
        try {
            return collections
                    .read(reader)
                    .isEmpty(); // Redis also leaves out empty collections: such keys cannot exist
        } catch (RdbFormatException e) {
            if (!e.isUnsupported()) {
                throw e;
            }
            unsupported.add(reader, String.valueOf(e.getMessage()));
            return true;
        }
    }
}
