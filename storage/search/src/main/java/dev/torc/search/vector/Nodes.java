package dev.torc.search.vector;

import dev.torc.memory.Memory;
import dev.torc.search.schema.FieldType;
import dev.torc.store.CountedHeap;

/**
 * The codes of a field's vectors. Each is a node, with the number of its document. Nodes are numbered from 0 without
 * gaps, so the memory follows their count. A node's number changes when another node is removed.
 */
final class Nodes {
    private static final int DOCUMENT = 0;
    private static final int CODE = Integer.BYTES;
    private static final int CACHE_LINE = 64;

    private final FieldType.Vector type;
    private final int rowBytes;
    private final Rows rows;
    private final NodeNumbers numbers;
    private final Code added;
    private volatile int size;
    private double shortest;
    private double longest;

    @SuppressWarnings("unused")
    private int unused;

    Nodes(FieldType.Vector type, CountedHeap heap) {
        this.type = type;
        this.rowBytes = CODE + Code.storedBytes(type.dimensions());
        this.rows = new Rows(heap, rowBytes);
        this.numbers = new NodeNumbers(heap);
        this.added = newCode();
    }

    Code newCode() {
        return new Code(type.metric(), type.dimensions());
    }

    int size() {
        return size;
    }

    long bytes() {
        return rows.bytes() + numbers.bytes();
    }

    /** Returns a document's node, or {@link NodeNumbers#NONE}. */
    int of(int document) {
        return numbers.get(document);
    }

    int document(int node) {
        return Memory.getInt(rows.address(node) + DOCUMENT);
    }

    /** Returns the address of a node's stored {@link Code}. */
    long code(int node) {
        return rows.address(node) + CODE;
    }

    /** Reads a word of each cache line of some codes. Their cache misses then overlap. Java has no other prefetch. */
    void prefetch(int[] nodes, int count) {
        int sum = 0;
        for (int i = 0; i < count; i++) {
            long row = rows.address(nodes[i]);
            long last = row + rowBytes - Integer.BYTES;
            for (long at = row; at < last; at += CACHE_LINE) {
                sum += Memory.getInt(at);
            }
            sum += Memory.getInt(last);
        }
        if (sum == 1) {
            // The compiler would drop reads whose result is never used.
            unused = sum;
        }
    }

    /** Adds a last node. If memory runs out, nothing is added. */
    void add(int document, float[] vector) {
        requireNoNode(document);
        int node = size;
        added.encode(vector);
        rows.reserve(node + 1);
        assign(node, document);
        added.store(code(node));
        size = node + 1;
        if (node == 0) {
            shortest = Double.POSITIVE_INFINITY;
            longest = 0;
        }
        if (added.isRegular()) {
            shortest = Math.min(shortest, added.length());
            longest = Math.max(longest, added.length());
        }
    }

    /**
     * Returns whether codes of clearly different lengths were added since there was no node. Never so for the cosine.
     */
    boolean hasUnevenLengths() {
        return longest > 1.25 * shortest;
    }

    /** Removes a node. The last node takes its number. */
    void remove(int node) {
        int last = size - 1;
        numbers.remove(document(node));
        if (node != last) {
            rows.copy(last, node);
            numbers.put(document(node), node);
        }
        size = last;
        rows.trim(last);
    }

    /** Exchanges the numbers of two nodes. */
    void swap(int one, int other) {
        if (one != other) {
            rows.swap(one, other);
            numbers.put(document(one), one);
            numbers.put(document(other), other);
        }
    }

    /** Gives a node to another document. */
    void move(int node, int document) {
        requireNoNode(document);
        int before = document(node);
        assign(node, document);
        numbers.remove(before);
    }

    private void assign(int node, int document) {
        numbers.put(document, node);
        Memory.putInt(rows.address(node) + DOCUMENT, document);
    }

    private void requireNoNode(int document) {
        if (of(document) != NodeNumbers.NONE) {
            throw new IllegalStateException("document " + document + " has a vector already");
        }
    }
}
