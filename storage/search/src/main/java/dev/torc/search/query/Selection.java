package dev.torc.search.query;

import dev.torc.search.schema.Field;
import org.jspecify.annotations.Nullable;

/**
 * A parsed query: which documents match.
 *
 * @param nearest if not null, only so many of those that pass the filter
 */
public record Selection(Query filter, @Nullable Nearest nearest) {
    /**
     * A KNN clause.
     *
     * @param breadth HNSW's {@code EF_RUNTIME}
     * @param alias the name under which results have the distance
     */
    public record Nearest(Field field, float[] vector, int count, int breadth, String alias) {}
}
