package dev.torc.proxy.client;

/**
 * Counters of one event loop for {@code /metrics}. The loop's thread writes them. Other threads may read slightly old
 * values.
 */
final class LoopStats {
    /** Number of buckets for latencies. Bucket {@code i} counts those up to 2^i µs. */
    static final int BUCKETS = 28;

    /** Requests that were answered by nodes. */
    long requests;

    /** How often requests were sent again. */
    long repeated;

    /** Writes that had an unknown outcome. */
    long uncertain;

    /** Requests that were given up without being executed. */
    long notExecuted;

    /** The sum of all requests' latencies. */
    long nanoseconds;

    final long[] times = new long[BUCKETS];

    void answered(long ns) {
        nanoseconds += ns;
        int bucket = 64 - Long.numberOfLeadingZeros(Math.max(0, ns - 1) / 1_000);
        times[Math.min(bucket, BUCKETS - 1)]++;
    }
}
