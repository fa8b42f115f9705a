package dev.torc.store.compression;

import dev.torc.memory.Memory;

/**
 * The bytes of a compressed value, in a record and in a base snapshot: a zstd frame without magic number, content size
 * or dictionary ID, followed by an optional {@link Overlay} and an 8-byte trailer.
 *
 * <pre>
 * bits 0-2    belong to the record
 * bit  3      compressed at the strong level
 * bits 8-15   the dictionary's ID
 * bits 16-19  belong to the record
 * bits 20-23  the number of overlay entries
 * bits 32-52  the plain length
 * bit  63     always set, which distinguishes the trailer from a position on the SSD
 * </pre>
 */
public final class StoredForm {
    public static final int TRAILER_BYTES = Long.BYTES;

    /** Shorter values save too little to pay for their decompression. */
    public static final int MIN_LENGTH = 128;

    /** Longer values would stall an event loop while they are decompressed. */
    public static final int MAX_LENGTH = 1 << 20;

    /** A hash with more fields stays plain, because a lookup would have to decompress and search all of them. */
    public static final int MAX_FIELDS = 512;

    private static final int LENGTH_MASK = 2 * MAX_LENGTH - 1;

    private static final int STRONG = 8;
    private static final int ENTRIES_SHIFT = 20;

    private StoredForm() {}

    /** Returns the longest stored form of so many plain bytes. It covers what zstd adds to incompressible ones. */
    static int maxStoredLength(int plainLength) {
        return plainLength + plainLength / 128 + 128;
    }

    /** Whether a value shrinks enough to stay compressed. Random text in Base64 does not. */
    public static boolean isWorthwhile(int plainLength, int storedLength) {
        return storedLength <= plainLength * 0.72;
    }

    public static long trailer(int plainLength, int dictionary, boolean isStrong) {
        return Long.MIN_VALUE | (long) plainLength << 32 | (long) dictionary << 8 | (isStrong ? STRONG : 0);
    }

    /** @throws IllegalArgumentException if no compressed value has this length */
    public static long trailerOf(long stored, int storedLength) {
        if (storedLength <= TRAILER_BYTES || storedLength > maxStoredLength(MAX_LENGTH)) {
            throw new IllegalArgumentException("compressed value with an invalid length of " + storedLength);
        }
        return Memory.getLong(stored + storedLength - TRAILER_BYTES);
    }

    public static int plainLength(long trailer) {
        return (int) (trailer >>> 32) & LENGTH_MASK;
    }

    public static int dictionary(long trailer) {
        return (int) (trailer >>> 8) & 0xFF;
    }

    public static boolean isStrong(long trailer) {
        return (trailer & STRONG) != 0;
    }

    public static int overlayEntries(long trailer) {
        return (int) (trailer >>> ENTRIES_SHIFT) & 15;
    }

    /** Returns a trailer for the same frame, without the bits that belong to the record. */
    public static long trailerLike(long trailer, int dictionary, int overlayEntries) {
        return trailer(plainLength(trailer), dictionary, isStrong(trailer)) | (long) overlayEntries << ENTRIES_SHIFT;
    }

    /** @throws IllegalArgumentException if the trailer names an impossible overlay */
    public static int frameLength(long trailer, int storedLength) {
        int length = storedLength - TRAILER_BYTES - overlayEntries(trailer) * Overlay.ENTRY_BYTES;
        if (length <= 0 || overlayEntries(trailer) > Overlay.MAX_ENTRIES) {
            throw new IllegalArgumentException("compressed value with too many edits");
        }
        return length;
    }
}
