package dev.torc.search.vector;

import dev.torc.search.schema.Deadline;
import java.util.Arrays;

/**
 * A beam search through the layers of a graph. The beam holds the nearest nodes that were seen, the nearest first. One
 * thread at a time, under the read lock. A walk can be used again, and keeps one bit for each node.
 */
final class Walk {
    /**
     * How many nodes the beam holds in a layer that is only passed. With one, a walk ends in a wrong cluster more
     * often.
     */
    static final int PASSING_WIDTH = 2;

    private final Graph graph;
    private final int[] fresh;

    private int[] nodes = new int[0];
    private float[] distances = new float[0];
    private boolean[] isExpanded = new boolean[0];
    private int size;
    private int width;

    private long[] seenBits = new long[0];
    private int[] seen = new int[64];
    private int seenCount;

    Walk(Graph graph) {
        this.graph = graph;
        this.fresh = new int[graph.links.degreeMax()];
    }

    int size() {
        return size;
    }

    int node(int rank) {
        return nodes[rank];
    }

    float distance(int rank) {
        return distances[rank];
    }

    /** Returns how many nodes the last layer's search has compared. */
    int seenCount() {
        return seenCount;
    }

    /** Empties the beam, and sets how many nodes it may hold. */
    void clear(int width) {
        this.width = width;
        size = 0;
        if (nodes.length < width) {
            nodes = new int[width];
            distances = new float[width];
            isExpanded = new boolean[width];
        }
    }

    /** Goes from the graph's entry down to a layer, and returns the node at which a search of that layer begins. */
    int descend(Code query, int layer, Deadline deadline) {
        int start = graph.entry();
        for (int above = graph.links.level(start); above > layer; above--) {
            search(query, start, above, PASSING_WIDTH, deadline);
            start = nodes[0];
        }
        return start;
    }

    /** Fills the beam from one layer. It ends when the neighbours of all its nodes have been seen. */
    void search(Code query, int start, int layer, int width, Deadline deadline) {
        clear(width);
        forgetSeen();
        fresh[0] = start;
        remember(see(start));
        offer(start, (float) query.estimate(graph.nodes.code(start)));
        int rank = 0;
        while (rank < size) {
            rank = isExpanded[rank] ? rank + 1 : expand(query, rank, layer, deadline);
        }
    }

    /** Offers a node's new neighbours to the beam. Returns the first rank that may need expanding afterwards. */
    private int expand(Code query, int rank, int layer, Deadline deadline) {
        isExpanded[rank] = true;
        long list = graph.links.list(nodes[rank], layer);
        int count = 0;
        for (int i = Links.degree(list) - 1; i >= 0; i--) {
            int neighbour = Links.neighbour(list, i);
            fresh[count] = neighbour;
            count += see(neighbour);
        }
        remember(count);
        deadline.spend(1 + count * query.work());
        graph.nodes.prefetch(fresh, count);
        int first = rank + 1;
        for (int i = 0; i < count; i++) {
            float distance = (float) query.estimate(graph.nodes.code(fresh[i]));
            if (size < width || distance < distances[size - 1]) {
                first = Math.min(first, offer(fresh[i], distance));
            }
        }
        return first;
    }

    /** Puts a node into the beam, and returns its rank. That is the beam's width if the node is too far. */
    int offer(int node, float distance) {
        int low = 0;
        for (int high = size; low < high; ) {
            int middle = (low + high) >>> 1;
            if (distances[middle] <= distance) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low < width) {
            size = Math.min(size + 1, width);
            int behind = size - low - 1;
            System.arraycopy(nodes, low, nodes, low + 1, behind);
            System.arraycopy(distances, low, distances, low + 1, behind);
            System.arraycopy(isExpanded, low, isExpanded, low + 1, behind);
            nodes[low] = node;
            distances[low] = distance;
            isExpanded[low] = false;
        }
        return low;
    }

    /** Marks a node as seen, and returns 1 if it is new, or else 0. A branch here would be mispredicted often. */
    private int see(int node) {
        long bits = seenBits[node >>> 6];
        seenBits[node >>> 6] = bits | 1L << node;
        return (int) (~bits >>> node) & 1;
    }

    /** Notes the first of the fresh nodes, so that their bits can be cleared. */
    private void remember(int count) {
        if (seenCount + count > seen.length) {
            seen = Arrays.copyOf(seen, 2 * (seenCount + count));
        }
        System.arraycopy(fresh, 0, seen, seenCount, count);
        seenCount += count;
    }

    private void forgetSeen() {
        for (int i = 0; i < seenCount; i++) {
            seenBits[seen[i] >>> 6] = 0;
        }
        seenCount = 0;
        int words = Math.ceilDiv(graph.linked(), Long.SIZE);
        if (seenBits.length < words || seenBits.length > 4 * words) {
            seenBits = new long[words + words / 4];
        }
    }
}
