package dev.torc.search.vector;

import dev.torc.search.schema.Deadline;
import dev.torc.search.vector.VectorIndex.Judge;
import dev.torc.search.vector.VectorIndex.Neighbour;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * One search for the nearest documents within a radius, with its results so far. Its scans are exact: they skip a node
 * only if the lower bound of its distance rules it out.
 */
final class VectorSearch {
    /** A scan collects so many candidates, and then judges the most promising first. Those rule out most others. */
    private static final int CANDIDATES_MAX = 512;

    /** What a judgement costs, in the steps of a deadline. */
    private static final int JUDGE_WORK = 100;

    final Code query;
    final Deadline deadline;

    private final Nodes nodes;
    private final int count;
    private final @Nullable RoaringBitmap among;
    private final Judge judge;
    private final RoaringBitmap judged = new RoaringBitmap();

    /** The results as {@link Ranked} documents, the farthest first. */
    private final PriorityQueue<Long> results = new PriorityQueue<>((a, b) -> Long.compare(b, a));

    /** No result is farther: the radius, or the farthest result once there are enough. */
    private double limit;

    private long[] candidates = new long[16];
    private int candidateCount;

    VectorSearch(
            Nodes nodes,
            float[] vector,
            int count,
            double radius,
            @Nullable RoaringBitmap among,
            Judge judge,
            Deadline deadline) {
        this.nodes = nodes;
        this.query = nodes.newCode();
        this.count = count;
        this.limit = radius;
        this.among = among;
        this.judge = judge;
        this.deadline = deadline;
        query.encode(vector);
    }

    double limit() {
        return limit;
    }

    /** Returns whether a document at this distance would be a result. */
    boolean wants(float distance) {
        return results.size() < count ? distance <= limit : count > 0 && distance < limit;
    }

    /** Returns how many nodes pass the filter at most. */
    int passing() {
        return among == null ? nodes.size() : Math.min(nodes.size(), among.getCardinality());
    }

    /** Asks the judge about a node, unless it fails the filter or was judged before. */
    void consider(int node) {
        int document = nodes.document(node);
        if (!passes(document) || !judged.checkedAdd(document)) {
            return;
        }
        deadline.spend(JUDGE_WORK);
        float distance = judge.distance(document);
        if (wants(distance)) {
            if (results.size() == count) {
                results.remove();
            }
            results.add(Ranked.of(distance, document));
            if (results.size() == count) {
                limit = Ranked.distance(results.element());
            }
        }
    }

    private boolean passes(int document) {
        return among == null || among.contains(document);
    }

    /** Finds the results among the nodes from {@code first} on. */
    void scan(int first) {
        int end = nodes.size();
        if (among != null && passing() < (end - first) / 2) {
            for (IntIterator documents = among.getIntIterator(); documents.hasNext(); ) {
                int node = nodes.of(documents.next());
                deadline.spend(1);
                if (node >= first) {
                    propose(node);
                }
            }
        } else {
            for (int node = first; node < end; node++) {
                deadline.spend(1);
                if (passes(nodes.document(node))) {
                    propose(node);
                }
            }
        }
        judgeCandidates();
    }

    private void propose(int node) {
        deadline.spend(query.work());
        float bound = query.lowerBound(nodes.code(node));
        if (wants(bound)) {
            if (candidateCount == candidates.length) {
                candidates = Arrays.copyOf(candidates, 2 * candidateCount);
            }
            candidates[candidateCount++] = Ranked.of(bound, node);
            if (candidateCount == CANDIDATES_MAX) {
                judgeCandidates();
            }
        }
    }

    private void judgeCandidates() {
        Arrays.sort(candidates, 0, candidateCount);
        for (int i = 0; i < candidateCount && wants(Ranked.distance(candidates[i])); i++) {
            consider(Ranked.number(candidates[i]));
        }
        candidateCount = 0;
    }

    /** Ends the search, and returns the results, the nearest first. */
    List<Neighbour> finish() {
        List<Neighbour> farthestFirst = new ArrayList<>(results.size());
        while (!results.isEmpty()) {
            deadline.spend(10);
            long result = results.remove();
            farthestFirst.add(new Neighbour(Ranked.number(result), Ranked.distance(result)));
        }
        return farthestFirst.reversed();
    }
}
