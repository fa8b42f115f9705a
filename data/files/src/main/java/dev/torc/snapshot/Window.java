package dev.torc.snapshot;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.PageHeap;
import dev.torc.snapshot.rdb.RdbFormatException;
import java.io.IOException;

/**
 * A piece of a file in memory. It is filled from a source and grows for an item that does not fit. One thread uses it
 * at a time.
 */
final class Window implements AutoCloseable {
    private static final int BYTES = 1 << 20;

    /**
     * Maximum size in bytes. The longest item, a key and a value of maximum length, fits. A window grows by doubling.
     */
    private static final long BYTES_MAX = 4L << 30;

    private final PageHeap pages;
    private long address;
    private long size = BYTES;
    private long filled;

    Window(PageHeap pages) {
        this.pages = pages;
        address = pages.allocateBytes(BYTES);
    }

    long address() {
        return address;
    }

    /** Returns the number of bytes that the window holds. */
    long filled() {
        return filled;
    }

    /** Reads until the window is full. Returns true if the source has ended. */
    boolean fill(SnapshotSource source) throws IOException {
        filled += source.beginRead(address + filled, size - filled).complete();
        return filled < size;
    }

    /**
     * Doubles the window's size, for an item that does not fit.
     *
     * @param offset offset of the item in the file
     * @throws RdbFormatException if the item is longer than any valid one
     */
    void grow(long offset) {
        if (size >= BYTES_MAX) {
            throw new RdbFormatException("an item longer than " + size + " bytes", offset);
        }
        long larger = pages.allocateBytes(size * 2);
        new MemoryRange().set(larger, size * 2).copy(address, larger, filled);
        pages.free(address, PageHeap.pages(size));
        address = larger;
        size *= 2;
    }

    /** Drops the first {@code used} bytes, and moves the rest to the start. */
    void drop(long used) {
        filled -= used;
        new MemoryRange().set(address, size).copy(address + used, address, filled);
    }

    @Override
    public void close() {
        pages.free(address, PageHeap.pages(size));
    }
}
