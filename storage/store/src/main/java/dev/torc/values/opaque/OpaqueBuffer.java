package dev.torc.values.opaque;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.PageHeap;

/**
 * Bytes outside the heap that grow at their end: a value, a patch or a text that is being built. Growing moves them, so
 * users keep offsets and no addresses. One thread at a time uses a buffer.
 */
public final class OpaqueBuffer extends OpaqueBytes implements AutoCloseable {
    /** Maximum length in bytes. */
    public static final int LENGTH_MAX = 1 << 30;

    private final PageHeap pages;
    private int capacity;

    public OpaqueBuffer(PageHeap pages) {
        this.pages = pages;
    }

    /** Replaces the buffer's bytes by a copy of others. */
    @Override
    public OpaqueBuffer of(long start, int bytes) {
        length = 0;
        add(start, bytes);
        return this;
    }

    /** Empties the buffer, and begins a value of a type. */
    public OpaqueBuffer begin(int type) {
        length = 0;
        addByte(type);
        return this;
    }

    /**
     * Adds bytes with undefined content, and returns their offset.
     *
     * @throws MemoryExhaustedException beyond {@link #LENGTH_MAX}, or if the system has no memory
     */
    public int extend(int bytes) {
        int offset = length;
        if (bytes < 0 || bytes > capacity - offset) {
            grow(offset + Integer.toUnsignedLong(bytes));
        }
        length = offset + bytes;
        return offset;
    }

    private void grow(long needed) {
        if (needed > LENGTH_MAX) {
            throw new MemoryExhaustedException("value of " + needed + " bytes (expected: at most " + LENGTH_MAX + ")");
        }
        int larger = PageHeap.pages(Math.min(Math.max(needed, 2L * capacity), LENGTH_MAX)) * PageHeap.PAGE_SIZE;
        long moved = pages.allocateBytes(larger);
        Memory.copy(address, moved, length);
        free();
        address = moved;
        capacity = larger;
    }

    /** Keeps only the first bytes. */
    public void truncate(int bytes) {
        address(0, bytes);
        length = bytes;
    }

    public void addByte(int value) {
        putByte(extend(Byte.BYTES), value);
    }

    public void addInt(int value) {
        putInt(extend(Integer.BYTES), value);
    }

    public void addLong(long value) {
        putLong(extend(Long.BYTES), value);
    }

    /** Adds a copy of bytes that do not lie in this buffer. */
    public void add(long from, int bytes) {
        Memory.copy(from, address(extend(bytes), bytes), bytes);
    }

    /** Adds a copy of bytes, which may lie in this buffer. */
    public void add(OpaqueBytes from, int offset, int bytes) {
        from.address(offset, bytes);
        int to = extend(bytes);
        Memory.copy(from.address + offset, address + to, bytes);
    }

    public void add(byte[] bytes) {
        Memory.copy(bytes, 0, address(extend(bytes.length), bytes.length), bytes.length);
    }

    public void addZeros(int bytes) {
        Memory.fill(address(extend(bytes), bytes), bytes, 0);
    }

    public void putByte(int offset, int value) {
        Memory.putByte(address(offset, Byte.BYTES), value);
    }

    public void putInt(int offset, int value) {
        Memory.putInt(address(offset, Integer.BYTES), value);
    }

    public void putLong(int offset, long value) {
        Memory.putLong(address(offset, Long.BYTES), value);
    }

    /** Copies bytes within the buffer. The two ranges may overlap. */
    public void move(int from, int to, int bytes) {
        Memory.copy(address(from, bytes), address(to, bytes), bytes);
    }

    /** Empties the buffer. If it is larger than a page of memory, that memory is freed. */
    public void clear() {
        length = 0;
        if (capacity > PageHeap.PAGE_SIZE) {
            free();
        }
    }

    /** Frees the memory. The buffer is empty then, and may be used again. */
    @Override
    public void close() {
        length = 0;
        free();
    }

    private void free() {
        if (capacity > 0) {
            pages.free(address, PageHeap.pages(capacity));
            capacity = 0;
        }
    }
}
