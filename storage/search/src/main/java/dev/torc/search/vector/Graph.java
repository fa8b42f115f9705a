package dev.torc.search.vector;

import dev.torc.search.schema.FieldType;
import dev.torc.store.CountedHeap;
import java.util.Arrays;

/**
 * A hierarchical navigable small world (HNSW; Malkov and Yashunin, 2018) whose nodes can really be removed.
 *
 * <p><b>Links go both ways,</b> unlike in the paper. So a removal finds all links to its node at once, and leaves no
 * tombstone. A node can also get another number cheaply. The last node fills each gap, and the memory shrinks with each
 * removal.
 *
 * <p><b>Changes keep a layer connected.</b> A full node drops a link only if a detour of two links remains. A removed
 * node's neighbours are joined by a minimum spanning tree, as far as they have room.
 *
 * <p><b>Links follow the Euclidean distance</b> of the codes, whatever the metric. By the inner product, all nodes
 * would want links to the few longest vectors.
 *
 * <p>The nodes below {@link #linked} are in the graph. The others wait for a {@link Linker}. An irregular vector counts
 * as linked but has no links, so only a scan finds it. Changes need the write lock.
 */
final class Graph {
    static final int NO_ENTRY = -1;

    /** Bounds of {@code M}. Removing a node compares all pairs of its neighbours. */
    private static final int LINKS_MIN = 4;

    private static final int LINKS_MAX = 64;

    final Nodes nodes;
    final Links links;

    private final Code code;
    private int linked;
    private volatile int waiting;

    /** The node where walks begin. It is in the highest layer. */
    private int entry = NO_ENTRY;

    Graph(FieldType.Vector type, CountedHeap heap) {
        this.nodes = new Nodes(type, heap);
        this.links = new Links(heap, 2 * Math.clamp(type.links(), LINKS_MIN, LINKS_MAX));
        this.code = nodes.newCode();
    }

    /** Returns how many neighbours a new node chooses at most. Later nodes may add as many again. */
    int chosenMax() {
        return links.degreeMax() / 2;
    }

    int entry() {
        return entry;
    }

    int linked() {
        return linked;
    }

    /** Returns how many nodes are not linked yet. Any thread. */
    int waiting() {
        return waiting;
    }

    /** Adds a node that waits. */
    void add(int document, float[] vector) {
        links.append(nodes.size());
        nodes.add(document, vector);
        countWaiting();
    }

    /** Counts a waiting node as linked, and returns its new number. It has no links yet. */
    int admit(int node) {
        int admitted = linked++;
        nodes.swap(node, admitted);
        links.swap(node, admitted);
        countWaiting();
        return admitted;
    }

    /**
     * Links a node that was just admitted.
     *
     * @param chosen its neighbours in each of its layers, the nearest first
     */
    void insert(int node, int[][] chosen) {
        links.raise(node, chosen.length - 1);
        int level = links.level(node);
        int top = entry == NO_ENTRY ? -1 : links.level(entry);
        for (int layer = Math.min(level, top); layer >= 0; layer--) {
            // Other threads may have opened or emptied a layer since the neighbours were chosen.
            attach(node, chosen[layer].length == 0 ? new int[] {entry} : chosen[layer], layer);
        }
        if (level > top) {
            entry = node;
        }
    }

    private void attach(int node, int[] chosen, int layer) {
        for (int neighbour : chosen) {
            if (!links.isFull(neighbour, layer)) {
                links.link(node, neighbour, layer);
            }
        }
        for (int neighbour : chosen) {
            if (!links.areLinked(node, neighbour, layer)) {
                displace(node, neighbour, layer);
            }
        }
    }

    /** Links a node to one that was full, in place of one of that one's longest links. */
    private void displace(int node, int full, int layer) {
        long[] byDistance = neighboursByDistance(full, layer);
        for (int i = byDistance.length - 1; i >= byDistance.length / 2 && links.isFull(full, layer); i--) {
            int far = Ranked.number(byDistance[i]);
            if (links.degree(far, layer) > chosenMax()
                    && (links.areLinked(node, far, layer) || shareNeighbour(full, far, layer))) {
                links.unlink(full, far, layer);
            }
        }
        if (links.isFull(full, layer)) {
            // No long link has a detour, so the new node becomes one.
            int far = Ranked.number(byDistance[byDistance.length - 1]);
            links.unlink(full, far, layer);
            if (!links.areLinked(node, far, layer)) {
                links.link(node, far, layer);
            }
        }
        links.link(node, full, layer);
    }

    private long[] neighboursByDistance(int node, int layer) {
        int[] neighbours = links.neighbours(node, layer);
        long[] ranked = new long[neighbours.length];
        nodes.prefetch(neighbours, neighbours.length);
        code.load(nodes.code(node));
        for (int i = 0; i < ranked.length; i++) {
            ranked[i] = Ranked.of((float) code.squaredDistance(nodes.code(neighbours[i])), neighbours[i]);
        }
        Arrays.sort(ranked);
        return ranked;
    }

    private boolean shareNeighbour(int one, int other, int layer) {
        for (int neighbour : links.neighbours(other, layer)) {
            if (links.areLinked(one, neighbour, layer)) {
                return true;
            }
        }
        return false;
    }

    /** Removes a node, and mends the graph around it. Up to two other nodes get new numbers. */
    void remove(int node) {
        int gap = node;
        if (node < linked) {
            detach(node);
            gap = --linked;
            if (gap != node) {
                nodes.swap(gap, node);
                links.renumber(gap, node);
                entry = entry == gap ? node : entry;
            }
        }
        int last = nodes.size() - 1;
        if (gap != last) {
            links.renumber(last, gap);
        }
        nodes.remove(gap);
        links.trim(last);
        countWaiting();
    }

    private void detach(int node) {
        if (node == entry) {
            entry = nextEntry();
        }
        for (int layer = links.level(node); layer >= 0; layer--) {
            int[] neighbours = links.neighbours(node, layer);
            for (int neighbour : neighbours) {
                links.unlink(node, neighbour, layer);
            }
            join(neighbours, layer);
        }
        links.lower(node);
    }

    private int nextEntry() {
        for (int layer = links.level(entry); layer >= 0; layer--) {
            if (links.degree(entry, layer) > 0) {
                return links.neighbours(entry, layer)[0];
            }
        }
        for (int node = 0; node < linked; node++) {
            if (node != entry && Code.isRegular(nodes.code(node))) {
                return node;
            }
        }
        return NO_ENTRY;
    }

    /** Connects a removed node's neighbours with each other by the shortest new links: Kruskal's algorithm. */
    private void join(int[] orphans, int layer) {
        int count = orphans.length;
        nodes.prefetch(orphans, count);
        int[] groups = new int[count];
        Arrays.setAll(groups, i -> i);
        for (int i = 1; i < count; i++) {
            for (int j = 0; j < i; j++) {
                if (groups[i] != groups[j] && links.areLinked(orphans[i], orphans[j], layer)) {
                    merge(groups, groups[i], groups[j]);
                }
            }
        }
        for (long pair : pairsByDistance(orphans, groups)) {
            int i = Ranked.number(pair) / count;
            int j = Ranked.number(pair) % count;
            if (groups[i] != groups[j] && !links.isFull(orphans[i], layer) && !links.isFull(orphans[j], layer)) {
                links.link(orphans[i], orphans[j], layer);
                merge(groups, groups[i], groups[j]);
            }
        }
    }

    /** Returns the pairs of orphans of different groups, each as {@code i * orphans.length + j}. */
    private long[] pairsByDistance(int[] orphans, int[] groups) {
        long[] pairs = new long[orphans.length * (orphans.length - 1) / 2];
        int count = 0;
        for (int i = 1; i < orphans.length; i++) {
            code.load(nodes.code(orphans[i]));
            for (int j = 0; j < i; j++) {
                if (groups[i] != groups[j]) {
                    float distance = (float) code.squaredDistance(nodes.code(orphans[j]));
                    pairs[count++] = Ranked.of(distance, i * orphans.length + j);
                }
            }
        }
        Arrays.sort(pairs, 0, count);
        return Arrays.copyOf(pairs, count);
    }

    private static void merge(int[] groups, int from, int to) {
        for (int i = 0; i < groups.length; i++) {
            groups[i] = groups[i] == from ? to : groups[i];
        }
    }

    private void countWaiting() {
        waiting = nodes.size() - linked;
    }
}
