package dev.torc.tier;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Space of a fixed size on an SSD. Offsets, lengths and addresses in memory are multiples of {@link #BLOCK}. Any number
 * of threads may read while one writes.
 */
public interface Drive extends Closeable {
    /** Size in bytes of the blocks that are read and written. */
    int BLOCK = 4096;

    /** Returns the size in bytes. */
    long bytes();

    /** Reads {@code length} bytes at {@code offset} into memory. */
    void read(long offset, long address, int length) throws IOException;

    /**
     * Returns a queue for reads that nobody waits for, or null if the drive has none.
     *
     * @param signal event descriptor that the end of each read signals
     */
    default @Nullable ReadQueue openQueue(int signal) {
        return null;
    }

    /** Writes {@code length} bytes from memory to {@code offset}. */
    void write(long offset, long address, int length) throws IOException;
}
