package dev.torc.plan;

/**
 * The load that a cluster must serve.
 *
 * @param reads in a second
 * @param writes in a second
 * @param keys stored at the same time
 * @param replicas of each key, beside its primary
 * @param pipeline average number of requests in a packet
 * @param compression the ratio of cold values, or 1 without compression
 */
record Demand(
        double reads,
        double writes,
        double keys,
        int keyBytes,
        int valueBytes,
        int replicas,
        double pipeline,
        double compression) {
    /** Hot values stay plain in up to this share of the memory. */
    private static final double HOT_SHARE = 1.0 / 16;

    // CPU time per KB, rounded up from bench/compression.
    private static final double COMPRESS_MICROS = 25;
    private static final double DECOMPRESS_MICROS = 5;

    /** Returns the mean memory of a value. */
    double storedValueBytes() {
        return valueBytes / (HOT_SHARE + (1 - HOT_SHARE) * compression);
    }

    /** Returns the CPU time per second for compression on all nodes, if no value is hot. */
    double compressionMicros() {
        return compression == 1
                ? 0
                : (reads * DECOMPRESS_MICROS + writes * (1 + replicas) * COMPRESS_MICROS) * valueBytes / 1_000;
    }

    Demand times(double factor) {
        return new Demand(
                reads * factor, writes * factor, keys * factor, keyBytes, valueBytes, replicas, pipeline, compression);
    }

    /** Returns the size of all keys and values in bytes, without replicas. */
    double dataBytes() {
        return keys * (keyBytes + valueBytes);
    }
}
