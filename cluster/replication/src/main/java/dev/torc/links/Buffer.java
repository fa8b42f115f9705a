package dev.torc.links;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import java.util.Objects;

/** A growing buffer outside of the Java heap. Clearing it frees memory beyond the usual size. */
public final class Buffer implements AutoCloseable {
    private static final long USUAL = 256 << 10;

    private final PageHeap pages;
    private long address;
    private long capacity;
    private long length;

    public Buffer(PageHeap pages) {
        this.pages = pages;
        this.address = pages.allocateBytes(USUAL);
        this.capacity = USUAL;
    }

    /** Returns the address of the first byte. It is valid until the next {@link #extend} or {@link #clear}. */
    public long address() {
        return address;
    }

    public long length() {
        return length;
    }

    /** Appends undefined bytes, and returns the address of the first one. */
    public long extend(long bytes) {
        if (length + bytes > capacity) {
            long wider = Math.max(length + bytes, 2 * capacity);
            long moved = pages.allocateBytes(wider);
            Memory.copy(address, moved, length);
            pages.free(address, PageHeap.pages(capacity));
            address = moved;
            capacity = wider;
        }
        long at = address + length;
        length += bytes;
        return at;
    }

    public void append(long from, long bytes) {
        Memory.copy(from, extend(bytes), bytes);
    }

    public void append(byte[] from, int offset, int bytes) {
        Memory.copy(from, offset, extend(bytes), bytes);
    }

    /** Reads a number from the bytes that the buffer has. */
    public long getLong(long offset) {
        return Memory.getLong(address + Objects.checkFromIndexSize(offset, Long.BYTES, length));
    }

    /** Overwrites bytes that the buffer has. */
    public void putLong(long offset, long value) {
        Memory.putLong(address + Objects.checkFromIndexSize(offset, Long.BYTES, length), value);
    }

    public void appendLong(long value) {
        Memory.putLong(extend(8), value);
    }

    public void clear() {
        length = 0;
        if (capacity > 4 * USUAL) {
            pages.free(address, PageHeap.pages(capacity));
            capacity = 0;
            address = pages.allocateBytes(USUAL);
            capacity = USUAL;
        }
    }

    @Override
    public void close() {
        if (capacity > 0) {
            pages.free(address, PageHeap.pages(capacity));
            capacity = 0;
        }
    }
}
