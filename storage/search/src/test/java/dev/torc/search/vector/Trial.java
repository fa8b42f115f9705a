package dev.torc.search.vector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Element;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.FieldType.Algorithm;
import dev.torc.search.schema.Metric;
import dev.torc.search.vector.VectorIndex.Judge;
import dev.torc.search.vector.VectorIndex.Neighbour;
import dev.torc.store.CountedHeap;
import dev.torc.store.Keyspace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** An index with Redis's default options, beside the true vectors that the store would have. */
final class Trial implements AutoCloseable {
    final Random random = new Random(7);
    final Map<Integer, float[]> vectors = new TreeMap<>();
    final CountedHeap heap;
    final VectorIndex index;

    /** The documents that the judge accepts. */
    IntPredicate lives = document -> true;

    int judgements;

    private final PageHeap pages = new PageHeap(1L << 28);
    private final Metric metric;
    private final Supplier<float[]> source;
    private int nextDocument;

    Trial(Algorithm algorithm, Metric metric, Shape shape) {
        this.metric = metric;
        this.source = shape.source(random);
        this.heap = new Keyspace(16, 1, pages, () -> 7, 0).memory().newHeap();
        FieldType.Vector type =
                new FieldType.Vector(algorithm, Element.FLOAT32, shape.dimensions, metric, 16, 200, 10, 0.01);
        this.index = VectorIndexes.create(type, heap, 1);
    }

    float[] draw() {
        return source.get();
    }

    int add(float[] vector) {
        put(nextDocument, vector);
        return nextDocument++;
    }

    void put(int document, float[] vector) {
        vectors.put(document, vector);
        index.add(document, vector);
    }

    /** Adds so many vectors, and links them. */
    Trial fill(int count) {
        for (int i = 0; i < count; i++) {
            add(draw());
        }
        link();
        return this;
    }

    void link() {
        for (Runnable rest = index.prepareUpkeep(); rest != null; rest = index.prepareUpkeep()) {
            rest.run();
        }
        assertThat(index.unlinked()).isZero();
    }

    void remove(int document) {
        vectors.remove(document);
        index.remove(document);
    }

    void move(int from) {
        vectors.put(nextDocument, vectors.remove(from));
        index.move(from, nextDocument++);
    }

    List<Integer> shuffledDocuments() {
        List<Integer> documents = new ArrayList<>(vectors.keySet());
        Collections.shuffle(documents, random);
        return documents;
    }

    Judge judge(float[] query) {
        return document -> {
            judgements++;
            return lives.test(document) ? metric.distance(query, vectors.get(document)) : Float.NaN;
        };
    }

    List<Float> nearest(float[] query, int count, @Nullable RoaringBitmap among) {
        return distances(index.nearest(query, count, 10, among, judge(query), Deadline.never()), query, among);
    }

    List<Float> within(float[] query, double radius, @Nullable RoaringBitmap among) {
        return distances(index.within(query, radius, 0.01, among, judge(query), Deadline.never()), query, among);
    }

    /** Checks each result, and returns their distances. Documents would not compare, because distances may be equal. */
    private List<Float> distances(List<Neighbour> found, float[] query, @Nullable RoaringBitmap among) {
        Set<Integer> documents = new HashSet<>();
        for (Neighbour neighbour : found) {
            int document = neighbour.document();
            if (!documents.add(document)
                    || !passes(document, among)
                    || neighbour.distance() != metric.distance(query, vectors.get(document))) {
                throw new AssertionError(neighbour + " is doubled, not wanted, or at another distance");
            }
        }
        return found.stream().map(Neighbour::distance).toList();
    }

    private boolean passes(int document, @Nullable RoaringBitmap among) {
        return lives.test(document) && (among == null || among.contains(document));
    }

    /** Returns the distances that a plain scan finds, the nearest first. */
    List<Float> scanned(float[] query, int count, @Nullable RoaringBitmap among) {
        return vectors.entrySet().stream()
                .filter(entry -> passes(entry.getKey(), among))
                .map(entry -> metric.distance(query, entry.getValue()))
                .filter(distance -> !distance.isNaN())
                .sorted()
                .limit(count)
                .toList();
    }

    /** Returns the share of the ten nearest that searches find. Each must return as many as exist. */
    double recall(int queries, @Nullable RoaringBitmap among) {
        long hits = 0;
        long wanted = 0;
        for (int i = 0; i < queries; i++) {
            float[] query = draw();
            List<Float> truth = scanned(query, 10, among);
            List<Float> found = nearest(query, 10, among);
            assertThat(found).hasSameSizeAs(truth).isSorted();
            hits += found.stream()
                    .filter(distance -> distance <= truth.getLast())
                    .count();
            wanted += truth.size();
        }
        return (double) hits / wanted;
    }

    /** Checks that nodes and documents agree, that links go both ways, and that each layer is connected. */
    void checkGraph() {
        Graph graph = ((HnswIndex) index).graph;
        assertThat(graph.nodes.size()).isEqualTo(vectors.size());
        List<Integer> members = new ArrayList<>();
        for (int document : vectors.keySet()) {
            int node = graph.nodes.of(document);
            require(node >= 0 && graph.nodes.document(node) == document, "has another document", node);
            if (node < graph.linked() && Code.isRegular(graph.nodes.code(node))) {
                members.add(node);
            } else {
                require(graph.links.level(node) == 0 && graph.links.degree(node, 0) == 0, "has links", node);
            }
        }
        assertThat(graph.entry() == Graph.NO_ENTRY).isEqualTo(members.isEmpty());
        for (int layer = 0; !members.isEmpty(); layer++) {
            require(reachable(graph, layer).equals(Set.copyOf(members)), "is a layer that is not connected", layer);
            int passed = layer;
            members.removeIf(node -> graph.links.level(node) == passed);
        }
    }

    private static Set<Integer> reachable(Graph graph, int layer) {
        Set<Integer> reached = new HashSet<>(List.of(graph.entry()));
        Deque<Integer> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            int node = open.remove();
            require(node < graph.linked() && graph.links.level(node) >= layer, "is not in its layer", node);
            Set<Integer> once = new HashSet<>(List.of(node));
            for (int neighbour : graph.links.neighbours(node, layer)) {
                require(once.add(neighbour), "has a link twice or to itself", node);
                require(graph.links.areLinked(neighbour, node, layer), "has a link one way", node);
                if (reached.add(neighbour)) {
                    open.add(neighbour);
                }
            }
        }
        return reached;
    }

    private static void require(boolean holds, String fault, int number) {
        if (!holds) {
            throw new AssertionError(number + " " + fault);
        }
    }

    @Override
    public void close() {
        pages.close();
    }
}
