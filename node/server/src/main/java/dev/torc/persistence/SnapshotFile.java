package dev.torc.persistence;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.SnapshotSink;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.Closeable;
import java.io.IOException;

/** The file of a snapshot while it is written. One thread uses it. */
final class SnapshotFile implements SnapshotSink, Closeable {
    /** After how many bytes the file is synced, so that the last sync does not take seconds. */
    private static final long SYNC_BYTES = 32 << 20;

    /** Size of a write that bypasses the page cache. Each waits for the disk, which needs large ones to be busy. */
    static final int DIRECT_BYTES = 4 << 20;

    private final StorageFile file;
    private final Scratch memory;

    /** Where bytes gather for a direct write, or 0. */
    private final long gathered;

    private int filled;
    private long unsynced;

    /**
     * @param isDirect whether to bypass the page cache. Filling it costs the one writing thread more than all its other
     *     work, and gains nothing if the file is too large to stay there
     */
    SnapshotFile(Storage storage, String name, PageHeap pages, boolean isDirect) throws IOException {
        this.memory = new Scratch(pages);
        this.gathered = isDirect ? memory.room(2L * DIRECT_BYTES) : 0;
        try {
            this.file =
                    isDirect ? storage.createDirect(name, gathered + DIRECT_BYTES, DIRECT_BYTES) : storage.create(name);
        } catch (IOException | RuntimeException e) {
            memory.close();
            throw e;
        }
    }

    @Override
    public void write(long address, long length) throws IOException {
        if (gathered == 0) {
            append(address, length);
            return;
        }
        for (long done = 0; done < length; ) {
            int taken = (int) Math.min(length - done, DIRECT_BYTES - filled);
            new MemoryRange().set(gathered, DIRECT_BYTES).copy(address + done, gathered + filled, taken);
            done += taken;
            filled += taken;
            if (filled == DIRECT_BYTES) {
                append(gathered, filled);
                filled = 0;
            }
        }
    }

    private void append(long address, long length) throws IOException {
        file.appendAll(address, length);
        unsynced += length;
        if (unsynced >= SYNC_BYTES) {
            file.sync();
            unsynced = 0;
        }
    }

    /** Puts the whole file on the disk, and returns its size. */
    long finish() throws IOException {
        if (gathered != 0) {
            file.appendAll(gathered, filled);
            file.truncate(file.size()); // the padding of the last block must not come back after a crash
        }
        file.sync();
        return file.size();
    }

    @Override
    public void close() throws IOException {
        try (memory) {
            file.close();
        }
    }
}
