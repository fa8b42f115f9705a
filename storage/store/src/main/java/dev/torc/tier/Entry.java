package dev.torc.tier;

import dev.torc.memory.Memory;
import java.lang.foreign.MemorySegment;
import java.util.zip.CRC32C;

/**
 * The bytes of a value in a {@link ValueLog}.
 *
 * <pre>
 * offset 0   8   position in the log, a multiple of 8
 *        8   8   hash of the value's key
 *       16   4   length of the value
 *       20   4   checksum of all other bytes
 *       24   n   value, then zero to seven free bytes
 * </pre>
 *
 * <p>The position is part of the checksum. So an entry counts as missing if a write was lost or went to a wrong place
 * and left an older entry there.
 */
final class Entry {
    static final int HEADER = 24;

    private static final long P0 = 0x9E3779B97F4A7C15L;
    private static final long P1 = 0xD6E8FEB86659FD93L;

    private Entry() {}

    /** Returns the bytes that a value of this length takes in the log. */
    static int size(int length) {
        return HEADER + length + 7 & -8;
    }

    static void write(long to, long position, long hash, long value, int length, int valueSum) {
        Memory.putLong(to, position);
        Memory.putLong(to + 8, hash);
        Memory.putInt(to + 16, length);
        Memory.putInt(to + 20, valueSum ^ headerSum(position, hash, length));
        Memory.copy(value, to + HEADER, length);
    }

    static long hash(long entry) {
        return Memory.getLong(entry + 8);
    }

    static int length(long entry) {
        return Memory.getInt(entry + 16);
    }

    /**
     * Returns whether an undamaged entry of this position begins at an address.
     *
     * @param available bytes that may be read there
     */
    static boolean isValid(long entry, long available, long position) {
        if (available < HEADER || Memory.getLong(entry) != position) {
            return false;
        }
        int length = length(entry);
        return length >= 0
                && length <= available - HEADER
                && Memory.getInt(entry + 20)
                        == (valueSum(entry + HEADER, length) ^ headerSum(position, hash(entry), length));
    }

    static int valueSum(long value, int length) {
        CRC32C crc = new CRC32C();
        crc.update(MemorySegment.ofAddress(value).reinterpret(length).asByteBuffer());
        return (int) crc.getValue();
    }

    private static int headerSum(long position, long hash, int length) {
        long mixed = ((position ^ P1) * P0 ^ hash) * P1 ^ length;
        return (int) (mixed * P0 >>> 32);
    }
}
