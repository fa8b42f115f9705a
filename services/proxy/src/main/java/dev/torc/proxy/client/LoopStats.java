package dev.torc.proxy.client;

/**
 * Counters of one event loop for {@code /metrics}. The loop's thread writes them. Other threads may read slightly old
 * values.
 */
public final class LoopStats {
    /** Number of buckets for latencies. Bucket {@code i} counts those up to 2^i µs. */
    public static final int BUCKETS = 28;

    long requests;
    long repeated;
    long uncertain;
    long notExecuted;
    long nanoseconds;
    final long[] times = new long[BUCKETS];

    void answered(long ns) {
        nanoseconds += ns;
        int bucket = 64 - Long.numberOfLeadingZeros(Math.max(0, ns - 1) / 1_000);
        times[Math.min(bucket, BUCKETS - 1)]++;
    }

    /** Returns how many requests were answered by nodes. */
    public long requests() {
        return requests;
    }

    /** Returns how often requests were sent again. */
    public long repeated() {
        return repeated;
    }

    /** Returns how many writes had an unknown outcome. */
    public long uncertain() {
        return uncertain;
    }

    /** Returns how many requests were given up without being executed. */
    public long notExecuted() {
        return notExecuted;
    }

    /** Returns the sum of all requests' latencies. */
    public long nanoseconds() {
        return nanoseconds;
    }

    public long inBucket(int bucket) {
        return times[bucket];
    }
}
