package dev.torc.console.live;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * How a node did between two looks.
 *
 * @param at Unix milliseconds
 * @param operations commands on data in a second
 * @param hits reads in a second that found their key
 * @param misses reads in a second that did not
 * @param p50Micros half of the commands were faster; -1 if there were none
 * @param p99Micros 99 % were faster
 * @param maxBytes 0: no limit
 */
record Figures(
        long at,
        double operations,
        double hits,
        double misses,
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
                isCounted
                        ? Math.max(0, now.calls() - before.calls()) / seconds
                        : now.number("instantaneous_ops_per_sec"),
                hits <= 0 ? 0 : hits / seconds,
                misses <= 0 ? 0 : misses / seconds,
                isFirst ? -1 : percentile(latencies, 0.5),
                isFirst ? -1 : percentile(latencies, 0.99),
                now.number("used_memory"),
                now.number("maxmemory"),
                isFirst ? 0 : Math.max(0, now.number("evicted_keys") - before.number("evicted_keys")) / seconds,
                isFirst ? 0 : Math.max(0, now.number("expired_keys") - before.number("expired_keys")) / seconds,
                now.keys(),
                now.number("connected_clients"));
    }

    /** Returns the figures of several shards together. */
    static Figures sum(List<Figures> shards, long at) {
        return merged(shards, at, 1);
    }

    /**
     * Returns a primary's figures with the reads that one of its replicas has served. A replica of Redis counts the
     * replicated writes as commands too, so its lookups are the limit.
     */
    Figures withReplica(Figures replica) {
        double reads = Math.min(replica.operations, replica.hits + replica.misses);
        return new Figures(
                at,
                operations + reads,
                hits + replica.hits,
                misses + replica.misses,
                reads > 0 ? Math.max(p50Micros, replica.p50Micros) : p50Micros,
                reads > 0 ? Math.max(p99Micros, replica.p99Micros) : p99Micros,
                usedBytes,
                maxBytes,
                evicted,
                expired,
                keys,
                clients);
    }

    /** Returns one shard's figures for the time of several looks. */
    static Figures mean(List<Figures> looks) {
        return merged(looks, looks.getLast().at, looks.size());
    }

    /** Percentiles cannot be added, so the worst ones stand for all. */
    private static Figures merged(List<Figures> all, long at, int divisor) {
        ToDoubleFunction<ToDoubleFunction<Figures>> part =
                field -> all.stream().mapToDouble(field).sum() / divisor;
        boolean hasLimit = all.stream().allMatch(figures -> figures.maxBytes > 0);
        return new Figures(
                at,
                part.applyAsDouble(Figures::operations),
                part.applyAsDouble(Figures::hits),
                part.applyAsDouble(Figures::misses),
                all.stream().mapToDouble(Figures::p50Micros).max().orElse(-1),
                all.stream().mapToDouble(Figures::p99Micros).max().orElse(-1),
                Math.round(part.applyAsDouble(Figures::usedBytes)),
                hasLimit ? Math.round(part.applyAsDouble(Figures::maxBytes)) : 0,
                part.applyAsDouble(Figures::evicted),
                part.applyAsDouble(Figures::expired),
                Math.round(part.applyAsDouble(Figures::keys)),
                Math.round(part.applyAsDouble(Figures::clients)));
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
        if (hits + misses > 0) {
            data.put("hitRatio", Math.round(hits / (hits + misses) * 10_000) / 10_000.0);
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
