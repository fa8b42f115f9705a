package dev.torc.commands.data.hyperloglog;

import dev.torc.memory.Memory;

/**
 * The first 16 bytes of a HyperLogLog: {@code HYLL}, the form (1 byte), 3 unused bytes, and the last estimate (8 bytes,
 * little-endian). The estimate's highest bit means that registers have changed since.
 */
final class Header {
    static final int LENGTH = 16;
    static final int DENSE = 0;
    static final int SPARSE = 1;

    private static final int MAGIC = 'H' | 'Y' << 8 | 'L' << 16 | 'L' << 24;
    private static final int FORM = 4;
    static final int ESTIMATE = 8;

    /** Offset of the estimate's last byte, which has the highest bit. */
    static final int STALE_BYTE = 15;

    static final int STALE = 0x80;

    private Header() {}

    static void write(long string, int form) {
        Memory.putInt(string, MAGIC);
        Memory.putInt(string + FORM, form);
        Memory.putLong(string + ESTIMATE, 0);
    }

    /** Whether a string is a HyperLogLog by its header and length. */
    static boolean isValid(long string, int length) {
        return length >= LENGTH
                && Memory.getInt(string) == MAGIC
                && (form(string) == SPARSE || form(string) == DENSE && length == Dense.LENGTH);
    }

    static int form(long string) {
        return Memory.getUnsignedByte(string + FORM);
    }

    /** Returns the last estimate; negative if it is out of date. */
    static long estimate(long string) {
        return Memory.getLong(string + ESTIMATE);
    }

    static void makeStale(long string) {
        Memory.putByte(string + STALE_BYTE, Memory.getByte(string + STALE_BYTE) | STALE);
    }
}
