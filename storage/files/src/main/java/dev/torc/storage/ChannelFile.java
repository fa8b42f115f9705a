package dev.torc.storage;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** A file of {@link FileStorage} that is read and written through the system's page cache. */
final class ChannelFile implements StorageFile {
    /** A single system call reads at most this many bytes. */
    private static final long READ_MAX = 1 << 30;

    /**
     * A single system call writes at most this many bytes. For longer writes the system may use larger pages in its
     * cache, and then each byte costs several times as much.
     */
    static final int WRITE_MAX = 128 << 10;

    private final FileChannel channel;

    ChannelFile(FileChannel channel) {
        this.channel = channel;
    }

    @Override
    public long append(long address, long length) throws IOException {
        return channel.write(view(address, Math.min(length, WRITE_MAX)));
    }

    int write(ByteBuffer bytes, long offset) throws IOException {
        return channel.write(bytes, offset);
    }

    @Override
    public long read(long offset, long address, long length) throws IOException {
        long done = 0;
        while (done < length) {
            int n = channel.read(view(address + done, Math.min(length - done, READ_MAX)), offset + done);
            if (n < 0) {
                break;
            }
            done += n;
        }
        return done;
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void truncate(long size) throws IOException {
        channel.truncate(size);
        channel.position(size);
    }

    @Override
    public void sync() throws IOException {
        channel.force(false);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    static ByteBuffer view(long address, long length) {
        return MemorySegment.ofAddress(address).reinterpret(length).asByteBuffer();
    }
}
