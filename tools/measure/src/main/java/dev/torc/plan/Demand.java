package dev.torc.plan;

/**
 * The load that a cluster must serve.
 *
 * @param reads in a second
 * @param writes in a second
 * @param keys stored at the same time
 * @param replicas of each key, beside its primary
 * @param pipeline average number of requests in a packet
 */
record Demand(double reads, double writes, double keys, int keyBytes, int valueBytes, int replicas, double pipeline) {
    Demand times(double factor) {
        return new Demand(reads * factor, writes * factor, keys * factor, keyBytes, valueBytes, replicas, pipeline);
    }

    /** Returns the size of all keys and values in bytes, without replicas. */
    double dataBytes() {
        return keys * (keyBytes + valueBytes);
    }
}
