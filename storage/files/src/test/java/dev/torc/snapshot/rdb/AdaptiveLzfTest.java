package dev.torc.snapshot.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AdaptiveLzfTest {
    private static final int BYTES = 1_000;

    private final AdaptiveLzf lzf = new AdaptiveLzf();
    private final Random random = new Random(1);
    private final NativeBuffer zeros = NativeBuffer.automatic(100 * BYTES);
    private final NativeBuffer noise = NativeBuffer.automatic(BYTES);
    private final NativeBuffer out = NativeBuffer.automatic(100 * BYTES);

    AdaptiveLzfTest() {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        noise.put(0, bytes);
    }

    private boolean shrinks(NativeBuffer value, int length) {
        return lzf.compress(value.address(), length, out.address(), length - 1) > 0;
    }

    private void failOften() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(shrinks(noise, BYTES)).isFalse();
        }
    }

    @Test
    void afterManyFailuresItOnlySamplesUntilAValueShrinks() {
        failOften();
        assertThat(shrinks(zeros, 100)).as("a short string").isTrue();
        int untried = 0;
        while (untried <= 32 && !shrinks(zeros, BYTES)) {
            untried++;
        }
        assertThat(untried).isBetween(1, 32);
        assertThat(shrinks(zeros, BYTES)).isTrue();
    }

    @Test
    void aLargeValueAmongSmallFailuresIsTried() {
        failOften();
        assertThat(shrinks(zeros, 100 * BYTES)).isTrue();
    }

    @Test
    void mixedValuesLoseLittle() {
        int missed = 0;
        for (int i = 0; i < 2_000; i++) {
            boolean canShrink = random.nextBoolean();
            missed += shrinks(canShrink ? zeros : noise, BYTES) == canShrink ? 0 : 1;
        }
        assertThat(missed).as("of about 1,000 that could shrink").isLessThan(100);
    }
}
