package dev.torc.snapshot.rdb;

import dev.torc.memory.Memory;

/**
 * The checksum of RDB files: CRC-64 with Jones' polynomial 0xad93d23594c935a9, bits reflected, initial value 0, no
 * final exclusive-or. The check value of "123456789" is 0xe9c6d914c4b8d9ca.
 *
 * <p>Eight tables process eight bytes a step (Kounavis and Berry: <i>A systematic approach to building high performance
 * software-based CRC generators</i>, 2005). Each step waits for the table reads of the step before. So longer ranges
 * are cut into four quarters that are summed side by side. Each sum is then shifted by the length of a quarter
 * ({@link #shift}), and the next is added. {@link #combine} does the same with sums that several threads computed of
 * neighbouring ranges.
 */
public final class Crc64 {
    private static final long POLYNOMIAL = Long.reverse(0xad93d23594c935a9L);

    /** Size in bytes of each quarter that is summed side by side. */
    private static final int QUARTER = 2 << 10;

    /** {@code TABLES[k * 256 + b]}: how byte b changes the sum k bytes later. */
    private static final long[] TABLES = tables();

    /** {@code POWERS[i]}: x to the power of 8 * 2^i, modulo the polynomial. */
    private static final long[] POWERS = powers();

    /** {@code CARRIED[k * 256 + b]}: byte k of a sum, with value b, shifted by the length of a quarter. */
    private static final long[] CARRIED = carried();

    private Crc64() {}

    /** Continues the checksum {@code crc} with the bytes at an address. */
    public static long update(long crc, long address, long length) {
        long sum = crc;
        long at = address;
        long left = length;
        while (left >= 4 * QUARTER) {
            sum = quarters(sum, at);
            at += 4 * QUARTER;
            left -= 4 * QUARTER;
        }
        while (left >= 8) {
            sum = step(sum ^ Memory.getLong(at));
            at += 8;
            left -= 8;
        }
        for (; left > 0; left--) {
            sum = TABLES[(int) (sum ^ Memory.getByte(at++)) & 0xFF] ^ sum >>> 8;
        }
        return sum;
    }

    private static long quarters(long crc, long address) {
        long first = crc;
        long second = 0;
        long third = 0;
        long fourth = 0;
        for (long at = address; at < address + QUARTER; at += 8) {
            first = step(first ^ Memory.getLong(at));
            second = step(second ^ Memory.getLong(at + QUARTER));
            third = step(third ^ Memory.getLong(at + 2 * QUARTER));
            fourth = step(fourth ^ Memory.getLong(at + 3 * QUARTER));
        }
        return join(join(join(first, second), third), fourth);
    }

    /** Returns the checksum of a range and the quarter that follows it. */
    private static long join(long first, long second) {
        long[] t = CARRIED;
        return second
                ^ t[(int) first & 0xFF]
                ^ t[256 + ((int) (first >>> 8) & 0xFF)]
                ^ t[512 + ((int) (first >>> 16) & 0xFF)]
                ^ t[768 + ((int) (first >>> 24) & 0xFF)]
                ^ t[1024 + ((int) (first >>> 32) & 0xFF)]
                ^ t[1280 + ((int) (first >>> 40) & 0xFF)]
                ^ t[1536 + ((int) (first >>> 48) & 0xFF)]
                ^ t[1792 + (int) (first >>> 56)];
    }

    private static long step(long word) {
        return halfStep((int) word, 1024) ^ halfStep((int) (word >>> 32), 0);
    }

    /** Looks up four bytes in the four tables from {@code first} on. A whole step would be too long to be inlined. */
    private static long halfStep(int bytes, int first) {
        long[] t = TABLES;
        return t[first + 768 + (bytes & 0xFF)]
                ^ t[first + 512 + (bytes >>> 8 & 0xFF)]
                ^ t[first + 256 + (bytes >>> 16 & 0xFF)]
                ^ t[first + (bytes >>> 24)];
    }

    /** Returns the checksum of two adjacent ranges. {@code length} is the size in bytes of the second one. */
    public static long combine(long first, long second, long length) {
        return shift(first, length) ^ second;
    }

    /** Continues the checksum {@code crc} with this many zero bytes. */
    private static long shift(long crc, long zeros) {
        long shifted = crc;
        for (int i = 0; zeros >>> i != 0; i++) {
            if ((zeros >>> i & 1) != 0) {
                shifted = multiply(shifted, POWERS[i]);
            }
        }
        return shifted;
    }

    /**
     * Multiplies two reflected polynomials modulo the checksum's. The top bit is the coefficient of x to the power of
     * 0.
     */
    private static long multiply(long a, long b) {
        long product = 0;
        long factor = b;
        for (int bit = 63; bit >= 0; bit--) {
            if ((a >>> bit & 1) != 0) {
                product ^= factor;
            }
            factor = factor >>> 1 ^ POLYNOMIAL & -(factor & 1);
        }
        return product;
    }

    private static long[] tables() {
        long[] t = new long[8 * 256];
        for (int b = 0; b < 256; b++) {
            long crc = b;
            for (int bit = 0; bit < 8; bit++) {
                crc = crc >>> 1 ^ POLYNOMIAL & -(crc & 1);
            }
            t[b] = crc;
        }
        for (int i = 256; i < t.length; i++) {
            t[i] = t[(int) t[i - 256] & 0xFF] ^ t[i - 256] >>> 8;
        }
        return t;
    }

    private static long[] powers() {
        long[] powers = new long[Long.SIZE];
        powers[0] = 1L << 63 - 8;
        for (int i = 1; i < powers.length; i++) {
            powers[i] = multiply(powers[i - 1], powers[i - 1]);
        }
        return powers;
    }

    private static long[] carried() {
        long[] t = new long[8 * 256];
        for (int i = 0; i < t.length; i++) {
            t[i] = shift((long) (i & 0xFF) << 8 * (i >>> 8), QUARTER);
        }
        return t;
    }
}
