package dev.torc.search.schema;

/** What a field holds, with the options of that kind. */
public sealed interface FieldType {
    /** The separator of a tag field that is not split. */
    int NO_SEPARATOR = -1;

    /** @param separator a byte, or {@link #NO_SEPARATOR} */
    record Tag(int separator) implements FieldType {}

    record Numeric() implements FieldType {}

    record Geo() implements FieldType {}

    /** @param weight only FT.INFO shows it, because texts are not ranked */
    record Text(double weight) implements FieldType {}

    /**
     * @param links HNSW's {@code M}
     * @param buildBreadth HNSW's {@code EF_CONSTRUCTION}
     * @param searchBreadth HNSW's {@code EF_RUNTIME}
     * @param epsilon by what share a range query of HNSW looks beyond its radius
     */
    record Vector(
            Algorithm algorithm,
            Element element,
            int dimensions,
            Metric metric,
            int links,
            int buildBreadth,
            int searchBreadth,
            double epsilon)
            implements FieldType {}

    enum Algorithm {
        /** Finds exactly the nearest vectors, by a scan. */
        FLAT,
        /** Finds most of the nearest vectors, by a graph. */
        HNSW
    }
}
