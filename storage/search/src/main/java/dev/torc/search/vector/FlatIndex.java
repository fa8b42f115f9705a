package dev.torc.search.vector;

import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.FieldType;
import dev.torc.store.CountedHeap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** Finds exactly the nearest vectors, by a scan of their codes. It needs no upkeep. */
final class FlatIndex implements VectorIndex {
    private final Nodes nodes;

    FlatIndex(FieldType.Vector type, CountedHeap heap) {
        this.nodes = new Nodes(type, heap);
    }

    @Override
    public void add(int document, float[] vector) {
        nodes.add(document, vector);
    }

    @Override
    public void remove(int document) {
        int node = nodes.of(document);
        if (node != NodeNumbers.NONE) {
            nodes.remove(node);
        }
    }

    @Override
    public void move(int from, int to) {
        int node = nodes.of(from);
        if (node != NodeNumbers.NONE) {
            nodes.move(node, to);
        }
    }

    @Override
    public List<Neighbour> nearest(
            float[] vector, int count, int breadth, @Nullable RoaringBitmap among, Judge judge, Deadline deadline) {
        return scan(new VectorSearch(nodes, vector, count, Double.POSITIVE_INFINITY, among, judge, deadline));
    }

    @Override
    public List<Neighbour> within(
            float[] vector,
            double radius,
            double epsilon,
            @Nullable RoaringBitmap among,
            Judge judge,
            Deadline deadline) {
        return scan(new VectorSearch(nodes, vector, Integer.MAX_VALUE, radius, among, judge, deadline));
    }

    private static List<Neighbour> scan(VectorSearch search) {
        search.scan(0);
        return search.finish();
    }

    @Override
    public @Nullable Runnable prepareUpkeep() {
        return null;
    }

    @Override
    public int unlinked() {
        return 0;
    }

    @Override
    public int size() {
        return nodes.size();
    }

    @Override
    public long bytes() {
        return nodes.bytes();
    }
}
