package dev.torc.snapshot.rdb;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.PageHeap;

/** Memory that grows as needed, such as that into which a file's strings are decoded. One thread at a time uses it. */
public final class Scratch implements AutoCloseable {
    private static final long SURPLUS_MAX = 16 << 20;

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
        string.copyTo(room(string.length()));
        return address;
    }

    /** Returns the address of a copy of some bytes. It is valid until the next call. */
    long bytesOf(byte[] bytes) {
        range.set(room(bytes.length), size).copy(bytes, 0, address, bytes.length);
        return address;
    }

    /** Returns the address of at least so many bytes. They keep their content unless the memory has to grow. */
    public long room(long length) {
        if (length >= size) {
            long larger = Math.max(PageHeap.PAGE_SIZE, length + Math.min(length, SURPLUS_MAX));
            close();
            address = pages.allocateBytes(larger);
            size = larger;
        }
        return address;
    }

    @Override
    public void close() {
        if (size > 0) {
            pages.free(address, PageHeap.pages(size));
            size = 0;
        }
    }
}
