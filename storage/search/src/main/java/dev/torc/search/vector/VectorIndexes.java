package dev.torc.search.vector;

import dev.torc.search.schema.FieldType;
import dev.torc.store.CountedHeap;

/** Makes the index that a vector field asks for. */
public final class VectorIndexes {
    private VectorIndexes() {}

    /**
     * Returns an empty index. Closing the heap frees it.
     *
     * @param seed decides which nodes of a graph reach its upper layers
     */
    public static VectorIndex create(FieldType.Vector type, CountedHeap heap, long seed) {
        return switch (type.algorithm()) {
            case FLAT -> new FlatIndex(type, heap);
            case HNSW -> new HnswIndex(type, heap, seed);
        };
    }
}
