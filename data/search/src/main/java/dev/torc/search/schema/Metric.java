package dev.torc.search.schema;

/** How the distance of two vectors is measured, as in Redis. */
public enum Metric {
    /** The square of the Euclidean distance. */
    L2,
    /** One minus the inner product. */
    IP,
    /** One minus the cosine of the angle. */
    COSINE
}
