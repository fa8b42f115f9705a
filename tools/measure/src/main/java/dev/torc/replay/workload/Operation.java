package dev.torc.replay.workload;

/** The operations of a cache's client on a key. */
public enum Operation {
    /** GET, and SET after a miss, as a cache-aside client does. */
    FETCH,
    /** GET alone. Nothing is stored after a miss. */
    GET,
    SET,
    DELETE
}
