package dev.torc.snapshot.rdb;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.PageHeap;

/**
 * Memory into which strings are decoded when the file does not hold them as plain bytes. It grows as needed. One thread
 * at a time uses it.
 */
public final class Scratch implements AutoCloseable {
    private final PageHeap pages;
    private final MemoryRange range = new MemoryRange();
    private long size;
    private long address;

    public Scratch(PageHeap pages) {
        this.pages = pages;
    }

    /** Returns the address of a string's decoded bytes. It is valid until the next call. */
    public long bytesOf(RdbString string) {
        if (string.isPlain()) {
            return string.address();
        }
        reserve(string.length());
        string.copyTo(address);
        return address;
    }

    /** Returns the address of a copy of some bytes. It is valid until the next call. */
    long bytesOf(byte[] bytes) {
        reserve(bytes.length);
        range.set(address, size).copy(bytes, 0, address, bytes.length);
        return address;
    }

    private void reserve(int length) {
        if (length >= size) {
            long larger = Math.max(PageHeap.PAGE_SIZE, 2L * length);
            close();
            address = pages.allocateBytes(larger);
            size = larger;
        }
    }

    @Override
    public void close() {
        if (size > 0) {
            pages.free(address, PageHeap.pages(size));
            size = 0;
        }
    }
}
