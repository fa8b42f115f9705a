package dev.torc.store.curve;

import dev.torc.store.eviction.EvictionPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The hit ratio by memory, for the reads of the last minutes. A read counts half after five minutes.
 *
 * @param memoryBytes today's memory: {@code maxmemory}, or what the data takes if there is no limit
 * @param policy the policy that the estimate assumes: the server's own, unless that evicts nothing
 * @param oneKeyIn the sample has one key in so many
 * @param sampleBytes memory that the sample takes; it does not count as data
 * @param points by rising memory; empty unless the status is {@link Status#OK}
 * @param misses estimates that add up to {@code reads - hits}; empty unless the status is {@link Status#OK}
 */
public record HitCurve(
        Status status,
        long reads,
        long hits,
        long memoryBytes,
        EvictionPolicy policy,
        long oneKeyIn,
        int sampledKeys,
        long sampleBytes,
        List<Point> points,
        Map<MissCause, Long> misses) {

    /** Whether there is an estimate, or why there is none. */
    public enum Status {
        OK,
        /** The setting has turned the sample off. */
        OFF,
        FEW_READS,
        /** The sample is too small for the memory. */
        FEW_KEYS,
        /** Many reads find keys that were stored before the sample began. */
        LEARNING;

        /** Returns the name in INFO, such as {@code few_reads}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * @param percent of today's memory
     * @param hitRatio from 0 to 1
     */
    public record Point(int percent, double hitRatio) {}
}
