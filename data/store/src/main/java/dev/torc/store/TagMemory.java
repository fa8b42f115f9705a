package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;

/**
 * The memory of all {@link TagTable}s of a keyspace. It lies outside the Java heap and counts as data. Every command
 * reads the keyspace's total, so that learns of changes in steps, as it does from a partition. Any thread.
 */
final class TagMemory {
    private final Heap heap;
    private final KeyspaceMemory total;
    private volatile long usedBytes;
    private volatile long heldBytes;

    /** What the total has of {@link #usedBytes}. */
    private long published;

    TagMemory(PageHeap pages, KeyspaceMemory total) {
        this.heap = new Heap(pages);
        this.total = total;
    }

    long usedBytes() {
        return usedBytes;
    }

    long heldBytes() {
        return heldBytes;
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
        usedBytes = heap.usedBytes();
        heldBytes = heap.heldBytes();
        if (Math.abs(usedBytes - published) >= total.publishStep()) {
            publishNow();
        }
    }

    /** Adds all changes so far to the total. */
    synchronized void publishNow() {
        total.publishTags(usedBytes - published);
        published = usedBytes;
    }
}
