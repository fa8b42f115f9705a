package dev.torc.replay.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.load.traffic.KeyDistribution;
import dev.torc.load.traffic.ValueSizes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class GeneratedWorkloadTest {
    private static final int KEYS = 1_000;
    private static final int REQUESTS = 1_000_000;

    private static List<String> keys(double driftPercent, double scanPercent, int requests) {
        GeneratedWorkload workload =
                new GeneratedWorkload(KeyDistribution.parse("zipf:0.9"), KEYS, driftPercent, scanPercent, 1);
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < requests; i++) {
            keys.add(workload.next().key());
        }
        return keys;
    }

    @Test
    void someKeysAreMuchMorePopularThanOthers() {
        Map<String, Integer> counts = new HashMap<>();
        keys(0, 0, REQUESTS).forEach(key -> counts.merge(key, 1, Integer::sum));
        assertThat(counts).hasSize(KEYS);
        List<Integer> sorted = counts.values().stream().sorted().toList();
        // Zipf's law with an exponent of 0.9: the first of 1,000 keys gets 2^0.9 times as much as the second.
        assertThat((double) sorted.getLast() / sorted.get(KEYS - 2)).isCloseTo(1.87, Offset.offset(0.05));
    }

    @Test
    void driftReplacesItsShareOfTheKeysInAMillionRequests() {
        List<String> keys = keys(30, 0, REQUESTS + 100_000);
        Set<String> first = new HashSet<>(keys.subList(0, 100_000));
        Set<String> last = new HashSet<>(keys.subList(REQUESTS, REQUESTS + 100_000));
        last.removeAll(first);
        // Of 1,000 keys; during the 100,000 requests themselves 30 more change.
        assertThat(last.size()).isBetween(270, 340);
        assertThat(Set.copyOf(keys)).hasSizeBetween(KEYS + 320, KEYS + 340);
    }

    @Test
    void scansReadKeysOnce() {
        List<String> scanned = keys(0, 10, 300_000).stream()
                .filter(key -> key.startsWith("scan:"))
                .toList();
        assertThat(scanned).hasSize(30_000).doesNotHaveDuplicates();
        assertThat(keys(0, 0, 300_000)).noneMatch(key -> key.startsWith("scan:"));
        assertThat(keys(0, 100, 1_000)).allMatch(key -> key.startsWith("scan:"));
    }

    @Test
    void aKeyKeepsItsSizeAndTimeToLive() {
        KeyTraits traits = new KeyTraits(5, ValueSizes.parse("1-1000"), TtlRange.parse("60-3600"));
        Set<TraceRequest> seen = new HashSet<>();
        for (int i = 0; i < 10_000; i++) {
            TraceRequest request = traits.complete(TraceRequest.fetch("key:" + i % 100, 0, 0));
            assertThat(request.size()).isBetween(1, 1000);
            assertThat(request.ttlSeconds()).isBetween(60L, 3600L);
            seen.add(request);
        }
        assertThat(seen).hasSize(100);
        assertThat(seen.stream().mapToInt(TraceRequest::size).distinct().count())
                .isGreaterThan(80);
    }
}
