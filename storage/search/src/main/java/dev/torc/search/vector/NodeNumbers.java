package dev.torc.search.vector;

import dev.torc.memory.Memory;
import dev.torc.store.CountedHeap;

/**
 * Maps the number of a document to the number of its node. Documents may be few and scattered, so a directory points to
 * small leaves, and an empty leaf is freed. A leaf holds each node's number plus one, and then how many it has.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // only the holder of the write lock writes
final class NodeNumbers {
    static final int NONE = -1;

    private static final int LEAF_DOCUMENTS = 64;
    private static final int COUNT = LEAF_DOCUMENTS * Integer.BYTES;
    private static final int LEAF_BYTES = COUNT + Integer.BYTES;

    private final CountedHeap heap;
    private final Rows directory;
    private int directoryLength;
    private volatile int leaves;

    NodeNumbers(CountedHeap heap) {
        this.heap = heap;
        this.directory = new Rows(heap, Long.BYTES);
    }

    /** Returns a document's node, or {@link #NONE}. */
    int get(int document) {
        long leaf = leaf(document / LEAF_DOCUMENTS);
        return leaf == 0 ? NONE : Memory.getInt(slot(leaf, document)) - 1;
    }

    /** Sets a document's node. It allocates only if the document has none. */
    void put(int document, int node) {
        int index = document / LEAF_DOCUMENTS;
        long leaf = leaf(index);
        if (leaf == 0) {
            directory.reserve(index + 1);
            leaf = heap.allocate(LEAF_BYTES);
            Memory.putLong(directory.address(index), leaf);
            directoryLength = Math.max(directoryLength, index + 1);
            leaves = leaves + 1;
        }
        if (Memory.getInt(slot(leaf, document)) == 0) {
            Memory.putInt(leaf + COUNT, Memory.getInt(leaf + COUNT) + 1);
        }
        Memory.putInt(slot(leaf, document), node + 1);
    }

    /** Removes a document that has a node. */
    void remove(int document) {
        int index = document / LEAF_DOCUMENTS;
        long leaf = leaf(index);
        int count = Memory.getInt(leaf + COUNT) - 1;
        Memory.putInt(slot(leaf, document), 0);
        Memory.putInt(leaf + COUNT, count);
        if (count == 0) {
            heap.free(leaf);
            leaves = leaves - 1;
            Memory.putLong(directory.address(index), 0);
            while (directoryLength > 0 && leaf(directoryLength - 1) == 0) {
                directoryLength--;
            }
            directory.trim(directoryLength);
        }
    }

    private long leaf(int index) {
        return index < directoryLength ? Memory.getLong(directory.address(index)) : 0;
    }

    private static long slot(long leaf, int document) {
        return leaf + (long) (document % LEAF_DOCUMENTS) * Integer.BYTES;
    }

    /** Returns the allocated bytes. Any thread. */
    long bytes() {
        return directory.bytes() + (long) leaves * LEAF_BYTES;
    }
}
