package dev.torc.search.vector;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.store.CountedHeap;

/**
 * The links of a graph's nodes. Every link goes both ways, so a node knows who points to it.
 *
 * <pre>
 *   row of a node:  long address of its upper lists, or its ticket while it waits | int level | list of layer 0
 *   list:           int degree | int neighbour ...
 * </pre>
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // only the holder of the write lock writes
final class Links {
    private static final int UPPER = 0;
    private static final int TICKET = UPPER;
    private static final int LEVEL = 8;
    private static final int BASE = 12;

    private final CountedHeap heap;
    private final int degreeMax;
    private final int listBytes;
    private final Rows rows;
    private volatile long upperBytes;

    Links(CountedHeap heap, int degreeMax) {
        this.heap = heap;
        this.degreeMax = degreeMax;
        this.listBytes = (1 + degreeMax) * Integer.BYTES;
        this.rows = new Rows(heap, BASE + listBytes);
    }

    long bytes() {
        return rows.bytes() + upperBytes;
    }

    int degreeMax() {
        return degreeMax;
    }

    /** Gives a new last node its row, without links and without a ticket. */
    void append(int node) {
        rows.reserve(node + 1);
        setTicket(node, 0);
        Memory.putInt(rows.address(node) + LEVEL, 0);
        Memory.putInt(list(node, 0), 0);
    }

    /** Frees the rows from this node on. They have no links. */
    void trim(int nodes) {
        rows.trim(nodes);
    }

    /** Returns which upkeep has claimed a waiting node, or 0. */
    long ticket(int node) {
        return Memory.getLong(rows.address(node) + TICKET);
    }

    void setTicket(int node, long ticket) {
        Memory.putLong(rows.address(node) + TICKET, ticket);
    }

    /** Returns the highest layer that a node is in. */
    int level(int node) {
        return Memory.getInt(rows.address(node) + LEVEL);
    }

    /** Puts a node of level 0 into the layers up to a level. Without memory it stays where it is, which is as valid. */
    void raise(int node, int level) {
        if (level > 0) {
            try {
                Memory.putLong(rows.address(node) + UPPER, heap.allocate((long) level * listBytes));
            } catch (MemoryExhaustedException e) {
                return;
            }
            Memory.putInt(rows.address(node) + LEVEL, level);
            upperBytes = upperBytes + (long) level * listBytes;
        }
    }

    /** Takes a node without links out of the upper layers. */
    void lower(int node) {
        int level = level(node);
        if (level > 0) {
            heap.free(Memory.getLong(rows.address(node) + UPPER));
            Memory.putInt(rows.address(node) + LEVEL, 0);
            upperBytes = upperBytes - (long) level * listBytes;
        }
    }

    /** Copies a node's row over that of a node without links, and tells its neighbours the new number. */
    void renumber(int from, int to) {
        rows.copy(from, to);
        for (int layer = level(to); layer >= 0; layer--) {
            for (int neighbour : neighbours(to, layer)) {
                long list = list(neighbour, layer);
                Memory.putInt(slot(list, indexOf(list, from)), to);
            }
        }
    }

    /** Exchanges the rows of two nodes without links. */
    void swap(int one, int other) {
        rows.swap(one, other);
    }

    /** Returns the address of a node's list in a layer that it is in. */
    long list(int node, int layer) {
        long row = rows.address(node);
        return layer == 0 ? row + BASE : Memory.getLong(row + UPPER) + (layer - 1L) * listBytes;
    }

    static int degree(long list) {
        return Memory.getInt(list);
    }

    static int neighbour(long list, int index) {
        return Memory.getInt(slot(list, index));
    }

    int degree(int node, int layer) {
        return degree(list(node, layer));
    }

    boolean isFull(int node, int layer) {
        return degree(node, layer) == degreeMax;
    }

    int[] neighbours(int node, int layer) {
        long list = list(node, layer);
        int[] neighbours = new int[degree(list)];
        for (int i = 0; i < neighbours.length; i++) {
            neighbours[i] = neighbour(list, i);
        }
        return neighbours;
    }

    boolean areLinked(int one, int other, int layer) {
        return indexOf(list(one, layer), other) >= 0;
    }

    /** Links two nodes that are neither linked nor full. */
    void link(int one, int other, int layer) {
        add(list(one, layer), other);
        add(list(other, layer), one);
    }

    void unlink(int one, int other, int layer) {
        remove(list(one, layer), other);
        remove(list(other, layer), one);
    }

    private void add(long list, int neighbour) {
        int degree = degree(list);
        if (degree == degreeMax) {
            throw new IllegalStateException("a node has no room for another link");
        }
        Memory.putInt(slot(list, degree), neighbour);
        Memory.putInt(list, degree + 1);
    }

    private static void remove(long list, int neighbour) {
        int last = degree(list) - 1;
        Memory.putInt(slot(list, indexOf(list, neighbour)), neighbour(list, last));
        Memory.putInt(list, last);
    }

    private static int indexOf(long list, int neighbour) {
        int index = degree(list) - 1;
        while (index >= 0 && neighbour(list, index) != neighbour) {
            index--;
        }
        return index;
    }

    private static long slot(long list, int index) {
        return list + (1L + index) * Integer.BYTES;
    }
}
