package dev.torc.values.bloom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.PageHeap;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.Patch;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BloomFilterTest {
    private final PageHeap pages = new PageHeap(1L << 30);
    private final OpaqueBuffer filter = new OpaqueBuffer(pages);
    private final Patch patch = new Patch(pages);

    /** The next hash that no filter has seen. Counting is a harder test than random numbers. */
    private long next;

    @AfterEach
    void close() {
        filter.close();
        patch.close();
        pages.close();
    }

    /** Makes a filter whose layers are all full. */
    private void fill(Sizing sizing, int layers) {
        BloomFilter.begin(sizing, filter.begin(9));
        for (int layer = 0; layer < layers; layer++) {
            apply(BloomFilter.grow(filter, patch.begin(filter.length())));
            for (; BloomFilter.room(filter) > 0; next++) {
                if (!BloomFilter.mayContain(filter, next)) {
                    apply(BloomFilter.add(filter, next, patch.begin(filter.length())));
                }
            }
        }
    }

    private void apply(Patch change) {
        filter.addZeros(change.valueLength() - filter.length());
        Patch.apply(change.address(), change.length(), filter.address(0, filter.length()));
    }

    private long found(long from, long count) {
        return LongStream.range(from, from + count)
                .filter(hash -> BloomFilter.mayContain(filter, hash))
                .count();
    }

    @ParameterizedTest
    @CsvSource({
        // rate, capacity, expansion, layers, filters
        "0.25,   5000, 0,  1,   1",
        "0.1,    5000, 0,  1,   1",
        "0.01,  10000, 0,  1,   1",
        "0.001, 10000, 0,  1,   1",
        "0.01,      1, 0,  1, 200",
        "0.01,     20, 0,  1, 200",
        "0.01,    100, 2,  7,   1",
        "0.001,    50, 4,  4,   1",
        "0.25,      1, 2,  9,  20",
        "0.05,    100, 1, 30,   1",
    })
    void aFullFilterLosesNoItemAndKeepsItsRate(double rate, int capacity, int expansion, int layers, int filters) {
        long asked = (long) Math.max(400 / rate, 20_000) / filters;
        long wrong = 0;
        for (int i = 0; i < filters; i++) {
            long first = next;
            fill(new Sizing(rate, capacity, expansion), layers);

            assertThat(found(first, next - first)).as("added items").isEqualTo(next - first);
            BloomFilter.check(filter);
            wrong += found(next, asked);
            next += asked;
        }

        double allowed = rate * asked * filters;
        assertThat((double) wrong).as("false positives").isLessThan(allowed + 3 * Math.sqrt(allowed));
    }

    @ParameterizedTest
    @CsvSource({"0.1", "0.01", "0.001", "0.000001", "1e-12"})
    void aLayerIsHardlyLargerThanTheoryAllows(double rate) {
        double leastBits = -Math.log(rate) / (Math.log(2) * Math.log(2));

        assertThat(new Sizing(rate, 1_000_000, 0).bytesOf(0) * 8 / 1e6)
                .isBetween(leastBits, 1.01 * leastBits / (1 - rate));
    }

    @Test
    void theMostExtremeRatesFitTheFormat() {
        assertThat(new Sizing(Double.MIN_VALUE, 1, 1).slicesOf(Sizing.LAYERS_MAX - 1))
                .isEqualTo(80);
        assertThat(new Sizing(Math.nextDown(1.0), 1, 0).slicesOf(0)).isEqualTo(2);
        assertThat(new Sizing(0.9, 1 << 30, 1 << 15).bytesOf(1)).isGreaterThan(BloomFilter.BYTES_MAX);
    }

    @Test
    void theCheckRefusesEachOtherLengthOfALayer() {
        fill(new Sizing(0.01, 10, 0), 1);

        filter.addByte(0);
        assertThatThrownBy(() -> BloomFilter.check(filter)).isInstanceOf(DamagedValueException.class);
        for (int length = filter.length() - 2; length > 0; length--) {
            filter.truncate(length);
            assertThatThrownBy(() -> BloomFilter.check(filter)).isInstanceOf(DamagedValueException.class);
        }
    }

    @Test
    void damagedBytesCauseNothingButTheirException() {
        SplittableRandom random = new SplittableRandom(1);
        int refused = 0;
        for (int i = 0; i < 3_000; i++) {
            fill(new Sizing(0.1, 1, 2), 3);
            filter.putByte(random.nextInt(1, filter.length()), random.nextInt(256));
            try {
                BloomFilter.mayContain(filter, i);
                apply(BloomFilter.add(filter, i, patch.begin(filter.length())));
                BloomFilter.sizing(filter);
            } catch (DamagedValueException expected) {
                refused++;
            }
        }
        assertThat(refused).isBetween(300, 2_700);
    }
}
