package dev.torc.search.vector;

import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.FieldType;
import dev.torc.store.CountedHeap;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds most of the nearest vectors by a walk through a {@link Graph}, and scans those that are not linked yet.
 *
 * <p>A walk is trusted only if its beam reaches clearly beyond the results. It does not if the filter or the judge
 * rejects many nodes, if many lie within the radius, or if their codes are too coarse to tell them apart. Then the walk
 * is repeated with a wider beam. When that would cost more than a scan, the search scans, and is exact.
 */
final class HnswIndex implements VectorIndex {
    /** The least {@code EF_RUNTIME}. A narrower beam saves little beside the rest of a request, and misses much. */
    private static final int BREADTH_MIN = 24;

    /**
     * The least breadth if the vectors' lengths are uneven. The nearest vectors are then often the shortest or the
     * longest ones, which need not be near each other.
     */
    private static final int UNEVEN_BREADTH_MIN = 72;

    /** The widest beam. A search that needs more scans. */
    private static final int WIDTH_MAX = 16_384;

    private static final int WIDENING = 3;

    /** A walk that has seen more nodes has large arrays, and is not kept for the next search. */
    private static final int KEPT_SEEN_MAX = 32_768;

    final Graph graph;

    private final Linker linker;
    private final Queue<Walk> idleWalks = new ConcurrentLinkedQueue<>();

    HnswIndex(FieldType.Vector type, CountedHeap heap, long seed) {
        this.graph = new Graph(type, heap);
        this.linker = new Linker(graph, type, seed);
    }

    @Override
    public void add(int document, float[] vector) {
        graph.add(document, vector);
    }

    @Override
    public void remove(int document) {
        int node = graph.nodes.of(document);
        if (node != NodeNumbers.NONE) {
            graph.remove(node);
        }
    }

    @Override
    public void move(int from, int to) {
        int node = graph.nodes.of(from);
        if (node != NodeNumbers.NONE) {
            graph.nodes.move(node, to);
            if (node >= graph.linked()) {
                // A plan for the node names the old document, and will be dropped.
                graph.links.setTicket(node, 0);
            }
        }
    }

    @Override
    public List<Neighbour> nearest(
            float[] vector, int count, int breadth, @Nullable RoaringBitmap among, Judge judge, Deadline deadline) {
        VectorSearch search =
                new VectorSearch(graph.nodes, vector, count, Double.POSITIVE_INFINITY, among, judge, deadline);
        long width = Math.max(Math.max(breadth, breadthMin()), count + count / 2L);
        return run(search, width, (width - count) / 2, 0);
    }

    @Override
    public List<Neighbour> within(
            float[] vector,
            double radius,
            double epsilon,
            @Nullable RoaringBitmap among,
            Judge judge,
            Deadline deadline) {
        VectorSearch search = new VectorSearch(graph.nodes, vector, Integer.MAX_VALUE, radius, among, judge, deadline);
        return run(search, breadthMin(), breadthMin() / 2, epsilon);
    }

    private int breadthMin() {
        return graph.nodes.hasUnevenLengths() ? UNEVEN_BREADTH_MIN : BREADTH_MIN;
    }

    /** @param reserve how many nodes at the end of the beam must be too far to be results */
    private List<Neighbour> run(VectorSearch search, long breadth, long reserve, double epsilon) {
        boolean isFound =
                graph.entry() != Graph.NO_ENTRY && search.query.isRegular() && walk(search, breadth, reserve, epsilon);
        search.scan(isFound ? graph.linked() : 0);
        return search.finish();
    }

    /** Walks with ever wider beams. Returns false if the linked nodes have to be scanned. */
    private boolean walk(VectorSearch search, long breadth, long reserve, double epsilon) {
        int passing = search.passing();
        long widest = Math.min(WIDTH_MAX, Math.min(passing, graph.linked()) / graph.links.degreeMax());
        long width = breadth * graph.nodes.size() / Math.max(1, passing);
        if (width > widest) {
            return false;
        }
        Walk walk = borrowWalk();
        int start = walk.descend(search.query, 0, search.deadline);
        boolean isFound = false;
        for (; width <= widest && !isFound; width *= WIDENING) {
            walk.search(search.query, start, 0, (int) width, search.deadline);
            isFound = judgeBeam(search, walk, epsilon) + reserve <= walk.size()
                    && walk.size() == width
                    && distinctDistances(walk) >= breadth / 2;
            start = walk.node(0);
        }
        giveBack(walk);
        return isFound;
    }

    /** Has the beam's promising nodes judged. Returns the rank from which on no node is near enough to matter. */
    private int judgeBeam(VectorSearch search, Walk walk, double epsilon) {
        int end = 0;
        for (int rank = 0; rank < walk.size(); rank++) {
            float bound = search.query.likelyBound(graph.nodes.code(walk.node(rank)), walk.distance(rank));
            if (search.wants(bound)) {
                search.consider(walk.node(rank));
                end = rank + 1;
            } else if (bound < search.limit() + epsilon * Math.abs(search.limit())) {
                end = rank + 1;
            }
        }
        return end;
    }

    /** Counts duplicates once. They fill a beam without making its search any broader. */
    private static int distinctDistances(Walk walk) {
        int count = 1;
        for (int rank = 1; rank < walk.size(); rank++) {
            count += walk.distance(rank) == walk.distance(rank - 1) ? 0 : 1;
        }
        return count;
    }

    @Override
    public @Nullable Runnable prepareUpkeep() {
        if (graph.waiting() == 0) {
            return null;
        }
        Walk walk = borrowWalk();
        Runnable rest = linker.prepare(walk);
        giveBack(walk);
        return rest;
    }

    private Walk borrowWalk() {
        Walk walk = idleWalks.poll();
        return walk == null ? new Walk(graph) : walk;
    }

    private void giveBack(Walk walk) {
        if (walk.seenCount() <= KEPT_SEEN_MAX) {
            idleWalks.add(walk);
        }
    }

    @Override
    public int unlinked() {
        return graph.waiting();
    }

    @Override
    public int size() {
        return graph.nodes.size();
    }

    @Override
    public long bytes() {
        return graph.nodes.bytes() + graph.links.bytes();
    }
}
