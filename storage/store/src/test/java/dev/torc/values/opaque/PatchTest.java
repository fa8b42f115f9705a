package dev.torc.values.opaque;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PatchTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int GUARD = 16;
    private static final int LENGTH_MAX = 1 << 16;

    @AutoClose
    private final PageHeap pages = new PageHeap(1L << 26);

    private final Patch patch = new Patch(pages);
    private final Random random = new Random(SEED);

    /** Builds a random patch of a value, and returns the value that it must give. */
    private byte[] edit(byte[] value) {
        patch.begin(value.length).grow(random.nextInt(200));
        byte[] after = Arrays.copyOf(value, patch.valueLength());
        for (int ranges = random.nextInt(4); ranges > 0; ranges--) {
            int offset = random.nextInt(OpaqueBytes.BODY, after.length + 1);
            byte[] bytes = bytes(random.nextInt(after.length - offset + 1));
            try (NativeBuffer copy = NativeBuffer.copyOf(bytes)) {
                patch.put(offset, new OpaqueBytes().of(copy.address(), bytes.length), 0, bytes.length);
            }
            System.arraycopy(bytes, 0, after, offset, bytes.length);
        }
        return after;
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] applied(long address, int length, byte[] value) {
        try (NativeBuffer copy = NativeBuffer.copyOf(value)) {
            Patch.apply(address, length, copy.address());
            return copy.toArray();
        }
    }

    @Test
    void aPatchWritesItsRangesInTheirOrder() {
        for (int i = 0; i < 500; i++) {
            byte[] value = bytes(random.nextInt(1, 300));
            byte[] expected = edit(value);

            assertThat(Patch.isWellFormed(patch.address(), patch.length())).isTrue();
            assertThat(applied(patch.address(), patch.length(), Arrays.copyOf(value, expected.length)))
                    .as("round %d of seed %d", i, SEED)
                    .isEqualTo(expected);
        }
    }

    @Test
    void onlyTheLastPieceTakesTheMarkAway() {
        byte[] marked = {(byte) (OpaqueBytes.INCOMPLETE | 8), 0};
        patch.begin(2).putByte(1, 7);
        assertThat(applied(patch.address(), patch.length(), marked)).containsExactly(marked[0], 7);

        patch.markAsLastPiece();

        assertThat(Patch.valueLength(patch.address())).isEqualTo(2);
        assertThat(applied(patch.address(), patch.length(), marked)).containsExactly(8, 7);
    }

    @Test
    void whatPassesTheCheckChangesNothingButTheValuesBody() {
        int passed = 0;
        int rounds = 10_000;
        for (int i = 0; i < rounds; i++) {
            edit(bytes(random.nextInt(1, 40)));
            byte[] bytes = new OpaqueBytes().of(patch.address(), patch.length()).toArray(0, patch.length());
            bytes[random.nextInt(Math.min(bytes.length, 12))] =
                    (byte) random.nextInt(-2, random.nextBoolean() ? 3 : 256);
            int length = random.nextInt(4) == 0 ? random.nextInt(bytes.length) : bytes.length;
            try (NativeBuffer copy = NativeBuffer.copyOf(Arrays.copyOf(bytes, length + GUARD))) {
                if (Patch.isWellFormed(copy.address(), length) && Patch.valueLength(copy.address()) < LENGTH_MAX) {
                    passed++;
                    int end = Patch.valueLength(copy.address());
                    byte[] after = applied(copy.address(), length, new byte[end + GUARD]);
                    assertThat(after[0]).as("round %d of seed %d", i, SEED).isZero();
                    assertThat(Arrays.copyOfRange(after, end, end + GUARD)).isEqualTo(new byte[GUARD]);
                }
            }
        }
        assertThat(passed).isBetween(rounds / 10, rounds * 9 / 10);
    }
}
