package dev.torc.commands.feature.stats;

import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Counts of calls that took up to 1, 2, 4, 8 … microseconds, as LATENCY HISTOGRAM and redis_exporter show latencies.
 */
public final class LatencyBuckets {
    /** The first limit in nanoseconds. Each limit is twice the one before. */
    private static final long FIRST_LIMIT_NS = 1024;

    /** The histogram's buckets at a limit are 1/128 of it wide. As in Redis, a limit includes its whole bucket. */
    private static final int PARTS_OF_LIMIT = 128;

    /**
     * One limit.
     *
     * @param micros the limit in microseconds, rounded down
     * @param calls how many calls took as long or less
     */
    public record Bucket(long micros, long calls) {}

    private LatencyBuckets() {}

    /**
     * Returns all limits in ascending order, always the same ones. The last has all calls.
     *
     * @param latencies in nanoseconds, from {@link CommandTimings}
     */
    public static List<Bucket> of(Histogram latencies) {
        List<Bucket> buckets = new ArrayList<>();
        long highest = -1;
        long calls = 0;
        for (long limit = FIRST_LIMIT_NS; highest < CommandTimings.MAX_NS; limit *= 2) {
            long lowest = highest + 1;
            highest = limit + limit / PARTS_OF_LIMIT - 1;
            boolean isAll = highest >= latencies.getMaxValue();
            calls = isAll ? latencies.getTotalCount() : calls + latencies.getCountBetweenValues(lowest, highest);
            buckets.add(new Bucket(highest / 1000, calls));
        }
        return buckets;
    }
}
