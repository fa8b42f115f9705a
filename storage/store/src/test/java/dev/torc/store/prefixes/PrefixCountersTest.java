package dev.torc.store.prefixes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.torc.memory.NativeBuffer;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrefixCountersTest {
    private final long[] totals = new long[Figure.COUNTERS.size()];
    private final Random random = new Random(1);
    private long nowMs;
    private final PrefixCounters counters = new PrefixCounters(2, 1, () -> nowMs);
    private long seed;
    private long samples;

    private void count(Figure figure, String name) {
        int weight = counters.weight(figure, seed + ++totals[figure.ordinal()]);
        if (weight != 0) {
            samples++;
            try (NativeBuffer key = NativeBuffer.copyOf(name)) {
                counters.add(figure, 0, key.address(), name.length(), weight);
            }
        }
    }

    private Map<String, Long> read(Figure figure) {
        PrefixTotals read = new PrefixTotals();
        counters.addTo(read, each -> totals[each.ordinal()]);
        return read.rows().stream()
                .collect(Collectors.toMap(
                        row -> row.getKey().text(), row -> row.getValue().get(figure)));
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        random.ints(7, 'g', 'z').forEach(word::appendCodePoint);
        return word.toString();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aPeriodicPrefixWithFivePercentIsWithinTenPercent(long number) {
        seed = new Random(number).nextLong();
        for (int i = 0; i < 100_000; i++) {
            count(i % 100 < 10 ? Figure.MISSES : Figure.HITS, i % 20 == 0 ? "small:hot" : "large:1");
        }
        assertThat(read(Figure.HITS).get("small:*")).isCloseTo(4_000, withinPercentage(10));
        assertThat(read(Figure.MISSES)).containsEntry("small:*", 1_000L);
    }

    @Test
    void aLatePrefixGetsItsRowAfterMillionsOfOthers() {
        for (int i = 0; i < 1_900_000; i++) {
            count(Figure.MISSES, word() + ":1");
        }
        for (int i = 0; i < 200_000; i++) {
            count(Figure.MISSES, i % 2 == 0 ? "real:" + i : word() + ":1");
        }
        Map<String, Long> misses = read(Figure.MISSES);
        assertThat(misses).containsOnlyKeys("real:*", "*");
        assertThat(misses.get("real:*")).isCloseTo(100_000, withinPercentage(10));
        assertThat(misses.values().stream().mapToLong(Long::longValue).sum()).isEqualTo(2_100_000);
    }

    @Test
    void displacedPrefixesCountUnderTheirParent() {
        for (int i = 0; i < 20_000; i++) {
            count(Figure.HITS, "shop:user:" + word() + ":post:" + i);
        }
        assertThat(read(Figure.HITS)).isEqualTo(Map.of("shop:user:*", 20_000L));
    }

    @Test
    void theSampleThinsUnderLoadAndIsCompleteAgainAfterIt() {
        for (int i = 0; i < 100; i++) {
            count(Figure.HITS, "idle:1");
        }
        for (int i = 0; i < 20_000_000; i++) {
            samples = i == 19_000_000 ? 0 : samples;
            count(Figure.HITS, "busy:1");
        }
        assertThat(samples).isBetween(800L, 1_200L);

        nowMs += 1_000_000;
        for (int i = 0; i < 20_000; i++) {
            count(Figure.HITS, "busy:1");
        }
        for (int i = 0; i < 7; i++) {
            count(Figure.HITS, "late:1");
        }
        assertThat(read(Figure.HITS)).isEqualTo(Map.of("idle:*", 100L, "busy:*", 20_020_000L, "late:*", 7L));
    }
}
