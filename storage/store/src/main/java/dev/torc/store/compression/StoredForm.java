package dev.torc.store.compression;

import dev.torc.memory.Memory;

/**
 * The bytes of a compressed string, in a record and in a base snapshot: a zstd frame without magic number, content size
 * or dictionary ID, followed by an 8-byte trailer.
 *
 * <pre>
 * bits 0-2    belong to the record
 * bit  3      compressed at the strong level
 * bits 8-15   the dictionary's ID
 * bits 32-49  the plain length
 * bit  63     always set, which distinguishes the trailer from a position on the SSD
 * </pre>
 */
public final class StoredForm {
    public static final int TRAILER_BYTES = Long.BYTES;

    /** Shorter strings save too little to pay for their decompression. */
    public static final int MIN_LENGTH = 128;

    /** Longer strings would stall an event loop while they are decompressed, and are sent without a copy instead. */
    public static final int MAX_LENGTH = (256 << 10) - 1;

    /** Covers what zstd adds to an incompressible string. */
    static final int MAX_STORED_LENGTH = MAX_LENGTH + (2 << 10);

    private static final int STRONG = 8;

    private StoredForm() {}

    /** Whether a string shrinks enough to stay compressed. Random text in Base64 does not. */
    public static boolean isWorthwhile(int plainLength, int storedLength) {
        return storedLength <= plainLength * 0.72;
    }

    public static long trailer(int plainLength, int dictionary, boolean isStrong) {
        return Long.MIN_VALUE | (long) plainLength << 32 | (long) dictionary << 8 | (isStrong ? STRONG : 0);
    }

    /** @throws IllegalArgumentException if no compressed string has this length */
    public static long trailerOf(long stored, int storedLength) {
        if (storedLength <= TRAILER_BYTES || storedLength > MAX_STORED_LENGTH) {
            throw new IllegalArgumentException("compressed string with an invalid length of " + storedLength);
        }
        return Memory.getLong(stored + storedLength - TRAILER_BYTES);
    }

    public static int plainLength(long trailer) {
        return (int) (trailer >>> 32) & MAX_LENGTH;
    }

    public static int dictionary(long trailer) {
        return (int) (trailer >>> 8) & 0xFF;
    }

    public static boolean isStrong(long trailer) {
        return (trailer & STRONG) != 0;
    }
}
