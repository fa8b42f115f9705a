package dev.torc.memory;

/** Pages for one value after another. There are none at first, and more as needed. One thread at a time uses them. */
public final class Scratch implements AutoCloseable {
    private final PageHeap pages;
    private long size;
    private long address;

    public Scratch(PageHeap pages) {
        this.pages = pages;
    }

    /** Returns the address of at least so many bytes. They keep their content unless the memory has to grow. */
    public long room(long length) {
        if (length > size || size == 0) {
            long larger = (long) PageHeap.pages(Math.max(1, length)) * PageHeap.PAGE_SIZE;
            close();
            address = pages.allocateBytes(larger);
            size = larger;
        }
        return address;
    }

    /** Returns the address of a copy of some bytes. It is valid until the next call. */
    public long copyOf(byte[] bytes) {
        Memory.copy(bytes, 0, room(bytes.length), bytes.length);
        return address;
    }

    /** Frees the memory if it has grown beyond so many bytes. */
    public void limit(long bytes) {
        if (size > bytes) {
            close();
        }
    }

    /** Frees the memory. The object can be used again. */
    @Override
    public void close() {
        if (size > 0) {
            pages.free(address, PageHeap.pages(size));
            size = 0;
        }
    }
}
