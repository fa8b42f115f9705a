package dev.torc.load.wire;

/** The bytes of stored values: printable, the same in every run, and hard to compress. */
public final class ValueBytes {
    private ValueBytes() {}

    /** Returns {@code length} bytes. A shorter value is a prefix of a longer one. */
    public static byte[] of(int length) {
        byte[] bytes = new byte[length];
        int state = 0x2545F491;
        for (int i = 0; i < length; i++) {
            // This is Marsaglia's xorshift generator with 32 bits of state.
            state ^= state << 13;
            state ^= state >>> 17;
            state ^= state << 5;
            bytes[i] = (byte) ('a' + (state >>> 8) % 26);
        }
        return bytes;
    }
}
