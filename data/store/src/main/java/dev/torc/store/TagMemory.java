package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;

/** The memory of all {@link TagTable}s of a keyspace. It lies outside the Java heap and counts as data. Any thread. */
final class TagMemory {
    private final Heap heap;
    private final KeyspaceMemory total;

    TagMemory(PageHeap pages, KeyspaceMemory total) {
        this.heap = new Heap(pages);
        this.total = total;
    }

    /** Returns the address of so many zero bytes. */
    long allocate(long bytes) {
        long address;
        synchronized (this) {
            address = heap.allocate(bytes, Heap.OTHER);
            publish();
        }
        Memory.fill(address, bytes, 0);
        return address;
    }

    synchronized void free(long address) {
        heap.free(address, Heap.OTHER);
        publish();
    }

    private void publish() {
        total.tagBytes(heap.usedBytes(), heap.heldBytes());
    }
}
