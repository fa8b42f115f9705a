package dev.torc.values;

import dev.torc.memory.Memory;

/** Compares and hashes strings of bytes, and reads them as integers. */
public final class Bytes {
    private static final long P0 = 0xa0761d6478bd642fL;
    private static final long P1 = 0xe7037ed1a0b428dbL;

    /** Length of the longest decimal text of a 64-bit integer. */
    private static final int INTEGER_MAX = 20;

    /** Any number of so many digits is a 64-bit integer. */
    private static final int DIGITS_THAT_FIT = 18;

    private Bytes() {}

    /**
     * Compares two strings of bytes like C's {@code memcmp}: the result is below 0, 0 or above 0. If one string begins
     * with the other, the shorter one comes first.
     */
    public static int compare(long a, int aLength, long b, int bLength) {
        int common = Math.min(aLength, bLength);
        long x;
        long y;
        if (common >= Long.BYTES) {
            int last = common - Long.BYTES; // the last word may overlap the one before it
            int i = 0;
            while (i < last && Memory.getLong(a + i) == Memory.getLong(b + i)) {
                i += Long.BYTES;
            }
            x = Long.reverseBytes(Memory.getLong(a + Math.min(i, last)));
            y = Long.reverseBytes(Memory.getLong(b + Math.min(i, last)));
        } else {
            x = bigEndian(a, common);
            y = bigEndian(b, common);
        }
        return x == y ? aLength - bLength : Long.compareUnsigned(x, y);
    }

    /** Reads 0 to 8 bytes as a number whose most significant byte comes first. Reads no other bytes. */
    static long bigEndian(long address, int length) {
        int rest = Byte.SIZE * (length - Integer.BYTES);
        if (rest >= 0) {
            long high = Integer.toUnsignedLong(Integer.reverseBytes(Memory.getInt(address)));
            int low = Integer.reverseBytes(Memory.getInt(address + length - Integer.BYTES));
            return high << rest | Integer.toUnsignedLong(low);
        }
        if (length == 0) {
            return 0;
        }
        int middle = length >> 1;
        return (long) Memory.getUnsignedByte(address) << Byte.SIZE * (length - 1)
                | (long) Memory.getUnsignedByte(address + middle) << Byte.SIZE * (length - 1 - middle)
                | Memory.getUnsignedByte(address + length - 1);
    }

    /** Returns a hash of 32 bits. Without the secret seed, nobody can choose strings that collide. */
    static int hash(long address, int length, int seed) {
        long h = mix(seed ^ P0, length ^ P1);
        int i = 0;
        for (; i + 8 <= length; i += 8) {
            h = mix(h ^ Memory.getLong(address + i), P1);
        }
        h = mix(h ^ bigEndian(address + i, length - i), P0);
        return (int) (h ^ h >>> 32);
    }

    private static long mix(long a, long b) {
        return Math.unsignedMultiplyHigh(a, b) ^ a * b;
    }

    /** Returns whether the bytes are exactly the decimal form of a 64-bit integer. */
    public static boolean isInteger(long address, int length) {
        if (length == 0 || length > INTEGER_MAX) {
            return false;
        }
        int first = Memory.getByte(address);
        int i = first == '-' ? 1 : 0;
        if (i == length) {
            return false;
        }
        int lead = Memory.getByte(address + i);
        if (lead == '0') {
            return length == 1;
        }
        long value = 0; // The sum is negative, because the smallest integer has no positive counterpart.
        for (; i < length; i++) {
            int digit = Memory.getByte(address + i) - '0';
            if (digit < 0 || digit > 9 || i >= DIGITS_THAT_FIT && overflows(value, digit)) {
                return false;
            }
            value = value * 10 - digit;
        }
        return first == '-' || value != Long.MIN_VALUE;
    }

    private static boolean overflows(long negative, int digit) {
        return negative < Long.MIN_VALUE / 10 || negative * 10 < Long.MIN_VALUE + digit;
    }

    /** Parses a text for which {@link #isInteger} is true. */
    public static long integer(long address, int length) {
        boolean negative = Memory.getByte(address) == '-';
        long value = 0;
        for (int i = negative ? 1 : 0; i < length; i++) {
            value = value * 10 - (Memory.getByte(address + i) - '0');
        }
        return negative ? value : -value;
    }
}
