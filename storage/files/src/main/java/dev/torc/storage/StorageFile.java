package dev.torc.storage;

import java.io.Closeable;
import java.io.IOException;

/** An open file. Reads and writes use memory outside the Java heap. */
public interface StorageFile extends Closeable {
    /**
     * Writes bytes at the end of the file, possibly fewer than asked.
     *
     * @return the number of bytes written, at least 1
     * @throws IOException if nothing was written
     */
    long append(long address, long length) throws IOException;

    /**
     * Writes {@code length} bytes at the end of the file.
     *
     * @throws IOException if the write was incomplete; the first bytes may be in the file
     */
    default void appendAll(long address, long length) throws IOException {
        for (long done = 0; done < length; ) {
            done += append(address + done, length - done);
        }
    }

    /**
     * Makes later appends return as soon as the kernel has their bytes, even if the file was opened to bypass the page
     * cache.
     */
    default void usePageCache(boolean isWanted) {}

    /**
     * Reads bytes from position {@code offset} of the file.
     *
     * @return the number of bytes read, less than {@code length} only at the end of the file
     */
    long read(long offset, long address, long length) throws IOException;

    long size() throws IOException;

    /** Cuts the file to {@code size} bytes; the next append continues there. */
    void truncate(long size) throws IOException;

    /**
     * Makes sure that all bytes written so far survive a crash of the machine. After a failure it is unknown which of
     * them are on the disk. A second call may then succeed although they are not. Another thread may append meanwhile.
     */
    void sync() throws IOException;

    @Override
    void close() throws IOException;
}
