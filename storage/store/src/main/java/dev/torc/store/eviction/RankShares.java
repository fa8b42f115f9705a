package dev.torc.store.eviction;

import dev.torc.store.eviction.Evictor.Rank;

/**
 * Estimates from recent samples whether one {@link Rank} has most of the bytes of short-lived state. That rank has
 * caused the class to outgrow its share, so it is evicted first. A fixed order would let a flood of cold lists evict
 * every lock and every hot string.
 */
final class RankShares {
    private static final int WINDOW_SAMPLES = 256;

    /** Limits the weight of one key, so that a single large index does not look like a flood. */
    private static final long SAMPLE_BYTES_MAX = 4096;

    /** The strings' weight before the first sample, so that a few samples do not overturn the usual order. */
    private static final double PRIOR_BYTES = 64 * WINDOW_SAMPLES;

    private final double[] bytes = new double[Rank.values().length];
    private double total = PRIOR_BYTES;

    RankShares() {
        bytes[Rank.STRING.ordinal()] = PRIOR_BYTES;
    }

    void add(Rank rank, long sampleBytes) {
        bytes[rank.ordinal()] += Math.min(sampleBytes, SAMPLE_BYTES_MAX);
        total = 0;
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = Math.max(1, bytes[i] - bytes[i] / WINDOW_SAMPLES);
            total += bytes[i];
        }
    }

    /** Whether a rank is evicted before a different one. */
    boolean precedes(Rank rank, Rank other) {
        return isMajority(rank.ordinal()) || !isMajority(other.ordinal()) && rank.compareTo(other) < 0;
    }

    /** Whether another rank has most of the bytes. */
    boolean isMinority(Rank rank) {
        for (int i = 0; i < bytes.length; i++) {
            if (isMajority(i)) {
                return i != rank.ordinal();
            }
        }
        return false;
    }

    private boolean isMajority(int rank) {
        return bytes[rank] > total / 2;
    }
}
