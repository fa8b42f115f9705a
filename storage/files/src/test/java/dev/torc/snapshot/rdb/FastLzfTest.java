package dev.torc.snapshot.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.snapshot.Native;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FastLzfTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private final FastLzf fast = new FastLzf();

    /** Returns the compressed length, or 0. Checks that the result stays in its room and gives the bytes back. */
    private static int compressed(Compressor compressor, byte[] bytes, int room) {
        try (Native in = Native.of(bytes);
                Native out = new Native(room);
                Native back = new Native(bytes.length)) {
            int length = compressor.compress(in.address(), bytes.length, out.address(), room);
            assertThat(out.guardsHold()).isTrue();
            if (length > 0) {
                assertThat(Lzf.decompress(out.address(), length, back.address(), bytes.length))
                        .isTrue();
                assertThat(Arrays.mismatch(Memory.toArray(back.address(), bytes.length), bytes))
                        .isEqualTo(-1);
            }
            return length;
        }
    }

    @Test
    void compressesAboutAsWellAsRedis() {
        Lzf redis = new Lzf();
        long ours = 0;
        long theirs = 0;
        for (int i = 0; i < 500; i++) {
            byte[] bytes = Strings.compressible(random, 1 + random.nextInt(i % 100 == 0 ? 100_000 : 1_000));
            int room = 2 * bytes.length + 8;
            int length = compressed(fast, bytes, room);
            assertThat(length).isPositive();
            ours += length;
            theirs += compressed(redis, bytes, room);
        }
        assertThat(ours).isLessThan(theirs * 11 / 10);
    }

    @Test
    void staysWithinAnyRoom() {
        byte[] bytes = Strings.compressible(random, 600);
        int fitted = 0;
        for (int room = 0; room < bytes.length; room++) {
            fitted += compressed(fast, bytes, room) > 0 ? 1 : 0;
        }
        assertThat(fitted).isBetween(1, bytes.length - 10);
    }

    @Test
    void cutsARunOfAnyLengthIntoReferences() {
        for (int length = 0; length < 3 * Lzf.MATCH_MAX; length++) {
            assertThat(compressed(fast, new byte[length], 15)).isGreaterThanOrEqualTo(Math.min(length, 1));
        }
    }

    @Test
    void findsWhatFollowsBytesThatDoNotShrink() {
        byte[] noise = Strings.random(random, 70_000);
        assertThat(compressed(fast, noise, noise.length)).isZero();

        assertThat(compressed(fast, Arrays.copyOf(noise, 2 * noise.length), 2 * noise.length))
                .isBetween(70_000, 74_000);
    }
}
