package dev.torc.console.live;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * How a node did between two looks.
 *
 * @param at Unix milliseconds
 * @param operations commands on data in a second
 * @param hitRatio from 0 to 1, or -1 if nothing was read
 * @param p50Micros half of the commands were faster; -1 if there were none
 * @param p99Micros 99 % were faster
 * @param maxBytes 0: no limit
 */
record Figures(
        long at,
        double operations,
        double hitRatio,
        double p50Micros,
        double p99Micros,
        long usedBytes,
        long maxBytes,
        double evicted,
        double expired,
        long keys,
        long clients) {
    /** @param before an earlier look; the same one gives what is known without a second look */
    static Figures between(Counters before, Counters now, long at) {
        double seconds = (now.nanos() - before.nanos()) / 1e9;
        boolean isFirst = seconds <= 0 || now.number("uptime_in_seconds") < before.number("uptime_in_seconds");
        boolean isCounted = !isFirst && now.calls() >= 0;
        long hits = isFirst ? 0 : now.number("keyspace_hits") - before.number("keyspace_hits");
        long misses = isFirst ? 0 : now.number("keyspace_misses") - before.number("keyspace_misses");
        TreeMap<Long, Long> latencies = new TreeMap<>(now.latencies());
        before.latencies().forEach((bound, count) -> latencies.merge(bound, -count, Long::sum));
        return new Figures(
                at,
                isCounted ? (now.calls() - before.calls()) / seconds : now.number("instantaneous_ops_per_sec"),
                hits + misses <= 0 ? -1 : (double) hits / (hits + misses),
                isFirst ? -1 : percentile(latencies, 0.5),
                isFirst ? -1 : percentile(latencies, 0.99),
                now.number("used_memory"),
                now.number("maxmemory"),
                isFirst ? 0 : (now.number("evicted_keys") - before.number("evicted_keys")) / seconds,
                isFirst ? 0 : (now.number("expired_keys") - before.number("expired_keys")) / seconds,
                now.keys(),
                now.number("connected_clients"));
    }

    /** Interpolates within the bucket that has the percentile. */
    static double percentile(TreeMap<Long, Long> counts, double part) {
        long all = counts.values().stream().mapToLong(Long::longValue).sum();
        if (all <= 0) {
            return -1;
        }
        double wanted = all * part;
        long below = 0;
        long lower = 0;
        for (Map.Entry<Long, Long> bucket : counts.entrySet()) {
            if (below + bucket.getValue() >= wanted) {
                double within = (wanted - below) / Math.max(1, bucket.getValue());
                return lower + within * (bucket.getKey() - lower);
            }
            below += bucket.getValue();
            lower = bucket.getKey();
        }
        return lower;
    }

    Map<String, Object> toMap() {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("at", at);
        data.put("operationsPerSecond", rounded(operations));
        if (hitRatio >= 0) {
            data.put("hitRatio", Math.round(hitRatio * 10_000) / 10_000.0);
        }
        if (p50Micros >= 0) {
            data.put("p50Micros", rounded(p50Micros));
            data.put("p99Micros", rounded(p99Micros));
        }
        data.put("usedBytes", usedBytes);
        data.put("maxBytes", maxBytes);
        data.put("evictedPerSecond", rounded(evicted));
        data.put("expiredPerSecond", rounded(expired));
        data.put("keys", keys);
        data.put("clients", clients);
        return data;
    }

    private static double rounded(double value) {
        return Math.round(value * 10) / 10.0;
    }
}
