package dev.torc.values;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.PageHeap;
import org.jspecify.annotations.Nullable;

/**
 * Memory for a collection that belongs to no key, such as a command's result or a value that is being loaded. One
 * thread at a time uses it, for one collection after another.
 */
public final class BufferSpace extends Space implements AutoCloseable {
    private final PageHeap pages;
    private long capacity;
    private long next;
    private long nextCapacity;
    private int nextLength;
    private @Nullable Nodes nodes;

    public BufferSpace(PageHeap pages) {
        this.pages = pages;
    }

    /** Empties the space. If it is larger than a page of memory, that memory is freed. */
    public void clear() {
        length = 0;
        if (nodes != null) {
            nodes.clear();
        }
        if (capacity > PageHeap.PAGE_SIZE) {
            free();
        }
    }

    /** Copies another collection into this space, node by node. */
    public void copy(Collection of) {
        clear();
        if (of.isEmpty()) {
            return;
        }
        long to = renew(of.isLarge() ? of.headLength() : of.space().length());
        if (of.isLarge()) {
            try {
                of.copy(nodes(), to);
            } catch (MemoryExhaustedException e) {
                pages.free(to, PageHeap.pages(nextCapacity));
                throw e;
            }
        } else {
            Memory.copy(of.space().base(), to, nextLength);
        }
        settle();
    }

    @Override
    protected Nodes nodes() {
        Nodes of = nodes;
        if (of == null) {
            of = new Nodes(new Heap(pages));
            nodes = of;
        }
        return of;
    }

    @Override
    protected void own() {}

    @Override
    protected boolean resizeInPlace(int newLength) {
        if (newLength > capacity) {
            return false;
        }
        length = newLength;
        return true;
    }

    @Override
    protected long renew(long newLength) {
        if (newLength > Integer.MAX_VALUE) {
            throw new MemoryExhaustedException("collection of " + newLength + " bytes");
        }
        nextCapacity = (long) PageHeap.pages(newLength + newLength / 2) * PageHeap.PAGE_SIZE;
        next = pages.allocateBytes(nextCapacity);
        nextLength = (int) newLength;
        return next;
    }

    @Override
    protected void settle() {
        free();
        base = next;
        capacity = nextCapacity;
        length = nextLength;
    }

    /** Frees the memory. The space is empty then, and may be used again. */
    @Override
    public void close() {
        if (nodes != null) {
            nodes.clear();
        }
        free();
    }

    private void free() {
        if (capacity > 0) {
            pages.free(base, PageHeap.pages(capacity));
            capacity = 0;
            length = 0;
        }
    }
}
