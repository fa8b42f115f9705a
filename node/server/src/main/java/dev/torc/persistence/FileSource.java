package dev.torc.persistence;

import dev.torc.snapshot.SnapshotSource;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.util.function.LongConsumer;

/** Reads a snapshot's file from its beginning. */
final class FileSource implements SnapshotSource {
    private final StorageFile file;
    private final LongConsumer reached;
    private final long size;
    private long offset;

    /** @param reached hears after each piece how many bytes have been read */
    FileSource(StorageFile file, LongConsumer reached) throws IOException {
        this.file = file;
        this.reached = reached;
        this.size = file.size();
    }

    @Override
    public long length() {
        return size;
    }

    @Override
    public int read(long address, int room) throws IOException {
        int read = (int) file.read(offset, address, room);
        offset += read;
        reached.accept(offset);
        return read == 0 ? -1 : read;
    }

    @Override
    public Read beginRead(long address, long bytes) {
        long from = offset;
        long there = Math.clamp(size - from, 0, bytes);
        offset += there;
        reached.accept(offset);
        return () -> file.read(from, address, there);
    }
}
