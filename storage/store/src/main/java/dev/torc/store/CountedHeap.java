package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.store.tags.TableMemory;

/**
 * Memory outside the Java heap that counts as data, and belongs to no partition: the tables of tags, or a search index.
 * Every command reads the keyspace's total, so that learns of changes in steps, as it does from a partition. Any
 * thread.
 */
public final class CountedHeap implements TableMemory, AutoCloseable {
    private final Heap heap;
    private final KeyspaceMemory total;
    private volatile long usedBytes;
    private volatile long heldBytes;

    /** What the total has of {@link #usedBytes}. */
    private long published;

    private boolean isDiscarded;

    CountedHeap(PageHeap pages, KeyspaceMemory total) {
        this.heap = new Heap(pages);
        this.total = total;
    }

    public long usedBytes() {
        return usedBytes;
    }

    public long heldBytes() {
        return heldBytes;
    }

    /**
     * Returns the address of so many zero bytes.
     *
     * @throws dev.torc.memory.MemoryExhaustedException if the system has none
     */
    @Override
    public long allocate(long bytes) {
        long address;
        synchronized (this) {
            address = heap.allocate(bytes, Heap.OTHER);
            publish();
        }
        Memory.fill(address, bytes, 0);
        return address;
    }

    @Override
    public synchronized void free(long address) {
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
    public synchronized void publishNow() {
        long counted = isDiscarded ? 0 : usedBytes;
        total.publish(counted - published);
        published = counted;
    }

    /** Stops counting the heap, because it is closed soon. Its chunks stay valid until then. */
    public synchronized void discard() {
        isDiscarded = true;
        publishNow();
        total.forget(this);
    }

    /** Frees all chunks at once. The heap must not be used again. */
    @Override
    public synchronized void close() {
        heap.clear();
        publish();
        discard();
    }
}
