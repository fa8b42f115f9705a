package dev.torc.store.eviction;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;

/**
 * The newest entries in the order of their arrival, four bytes each. It finds the oldest of them without pointers.
 *
 * <p>Each element of the ring buffer has {@value #HASH_BITS} bits of the hash, which follow the partition's bits, and
 * the low four bits of the database's number. With more than 16 databases, four more bytes hold the whole number. These
 * name a bucket, not an entry. An entry that was used or deleted meanwhile is simply not found there. If the buffer is
 * full, it forgets its oldest element, and only sampling can find that entry.
 */
final class ProbationQueue {
    static final int HASH_BITS = 28;
    private static final int DB_MASK = 15;

    private final Heap heap;
    private final boolean isWide;
    private long address;
    private int capacity;
    private int head;
    private int size;

    ProbationQueue(Heap heap, int databases) {
        this.heap = heap;
        this.isWide = databases > DB_MASK + 1;
    }

    private long bytes(int elements) {
        return (isWide ? 8L : 4L) * elements;
    }

    /** Creates an empty queue of this capacity. If there is no memory for it, there is no queue. */
    void rebuild(int wanted) {
        release();
        try {
            address = heap.allocate(bytes(wanted), Heap.OTHER);
        } catch (MemoryExhaustedException e) {
            return;
        }
        capacity = wanted;
    }

    void release() {
        if (address != 0) {
            heap.free(address, Heap.OTHER);
        }
        address = 0;
        capacity = 0;
        head = 0;
        size = 0;
    }

    boolean relocate(long from, long to) {
        if (address != from) {
            return false;
        }
        address = to;
        return true;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** @param hash hash without the partition's bits, shifted to the top */
    void add(long hash, int db) {
        if (capacity == 0) {
            return;
        }
        if (size == capacity) {
            remove();
        }
        int at = head + size;
        if (at >= capacity) {
            at -= capacity;
        }
        size++;
        Memory.putInt(address + bytes(at), (int) (hash >>> 32) & ~DB_MASK | db & DB_MASK);
        if (isWide) {
            Memory.putInt(address + bytes(at) + 4, db);
        }
    }

    void remove() {
        head = head + 1 == capacity ? 0 : head + 1;
        size--;
    }

    /**
     * Returns the first {@value #HASH_BITS} bits of the oldest element's hash without the partition's bits, at the top
     * of the number.
     */
    long headHash() {
        return (long) (Memory.getInt(address + bytes(head)) & ~DB_MASK) << 32;
    }

    /** Returns the oldest element's database. */
    int headDb() {
        long element = address + bytes(head);
        return isWide ? Memory.getInt(element + 4) : Memory.getInt(element) & DB_MASK;
    }
}
