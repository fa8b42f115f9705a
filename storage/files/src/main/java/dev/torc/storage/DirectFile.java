package dev.torc.storage;

import dev.torc.memory.MemoryRange;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * A file of {@link FileStorage} whose appends bypass the page cache. Such writes consist of whole blocks. Appended
 * bytes gather in a buffer. The last, incomplete block is padded with zeros, and the next append writes it again.
 *
 * <pre>
 *   file    |  blocks written for good  | last block, again with each append | zeros |
 *   buffer                              | 0 ......................... filled |
 *           0                          base                         size of the file as appended
 * </pre>
 */
class DirectFile implements StorageFile {
    private final FileChannel direct;
    private final ChannelFile plain;
    private final long buffer;
    private final MemoryRange range;
    private final ByteBuffer view;

    private long base;
    private int filled;
    private boolean usesPageCache;

    /**
     * @param direct the open, empty file; its writes must be aligned to {@value Storage#BLOCK} bytes in the file and in
     *     memory
     * @param plain the same file through the page cache, for reads and for writes of less than a block
     * @param buffer memory that only this file uses, aligned to {@value Storage#BLOCK} bytes
     * @param bufferBytes size of the buffer, a multiple of {@value Storage#BLOCK}
     */
    DirectFile(FileChannel direct, ChannelFile plain, long buffer, int bufferBytes) {
        this.direct = direct;
        this.plain = plain;
        this.buffer = buffer;
        range = new MemoryRange().set(buffer, bufferBytes);
        view = MemorySegment.ofAddress(buffer).reinterpret(bufferBytes).asByteBuffer();
    }

    /** Tests a direct write in the empty file. Some file systems open a file for direct writes and then refuse them. */
    boolean works() {
        range.fill(buffer, Storage.BLOCK, 0);
        try {
            boolean whole = write(view.limit(Storage.BLOCK).position(0), 0) == Storage.BLOCK;
            plain.truncate(0);
            return whole;
        } catch (IOException e) {
            return false;
        }
    }

    /** Writes stay whole blocks, so that the kernel never reads a block that a direct write has left uncached. */
    @Override
    public void usePageCache(boolean isWanted) {
        usesPageCache = isWanted;
    }

    @Override
    public long append(long address, long length) throws IOException {
        int room = usesPageCache ? Math.min(view.capacity(), ChannelFile.WRITE_MAX) : view.capacity();
        int taken = (int) Math.min(length, room - filled);
        range.copy(address, buffer + filled, taken);
        int end = filled + taken;
        int padded = end + Storage.BLOCK - 1 & -Storage.BLOCK;
        range.fill(buffer + end, padded - end, 0);
        int written = write(view.limit(padded).position(0), base);
        int appended = Math.min(written, end) - filled;
        if (appended <= 0) {
            throw new IOException("the disk took " + written + " bytes (expected: " + padded + ")");
        }
        settle(filled + appended);
        return appended;
    }

    /** Writes whole blocks, possibly fewer than given, and returns the number of bytes written. */
    int write(ByteBuffer blocks, long offset) throws IOException {
        return usesPageCache ? plain.write(blocks, offset) : direct.write(blocks, offset);
    }

    /** Removes whole blocks from the buffer after its first {@code end} bytes were written to the file. */
    private void settle(int end) {
        int whole = end & -Storage.BLOCK;
        filled = end - whole;
        base += whole;
        if (whole > 0) {
            range.copy(buffer + whole, buffer, filled);
        }
    }

    @Override
    public long read(long offset, long address, long length) throws IOException {
        return plain.read(offset, address, Math.min(length, Math.max(0, size() - offset)));
    }

    @Override
    public long size() {
        return base + filled;
    }

    @Override
    public void truncate(long size) throws IOException {
        plain.truncate(size);
        if (size < base) {
            base = size & -Storage.BLOCK;
            plain.read(base, buffer, size - base);
        }
        filled = (int) (size - base);
    }

    @Override
    public void sync() throws IOException {
        direct.force(false);
    }

    /** Cuts the padding off the file and closes it. */
    @Override
    public void close() throws IOException {
        try (direct;
                plain) {
            plain.truncate(size());
        }
    }
}
