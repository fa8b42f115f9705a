package dev.torc.values.stream;

import dev.torc.memory.Memory;

/**
 * Unsigned 64-bit numbers in 1 to 9 bytes. Comparing the bytes gives the order of the numbers.
 *
 * <pre>
 * 4 bits   1 + how many bytes follow
 * 4 bits   the highest bits of the number
 *          the others, most significant byte first
 * </pre>
 */
final class Numbers {
    static final int BYTES_MAX = 9;

    private Numbers() {}

    /** Writes a number and returns the address after it. */
    static long put(long at, long number) {
        int bytes = (Long.SIZE - Long.numberOfLeadingZeros(number) + 3) / Byte.SIZE;
        long high = bytes == Long.BYTES ? 0 : number >>> Byte.SIZE * bytes;
        Memory.putByte(at, (bytes + 1) << 4 | (int) high);
        for (int i = 1; i <= bytes; i++) {
            Memory.putByte(at + i, (int) (number >>> Byte.SIZE * (bytes - i)));
        }
        return at + 1 + bytes;
    }

    static long get(long at) {
        int first = Memory.getUnsignedByte(at);
        int bytes = (first >>> 4) - 1;
        long number = first & 15;
        for (int i = 1; i <= bytes; i++) {
            number = number << Byte.SIZE | Memory.getUnsignedByte(at + i);
        }
        return number;
    }

    /** Returns how many bytes the number at an address takes. */
    static int size(long at) {
        return Memory.getUnsignedByte(at) >>> 4;
    }

    /** Returns the address behind so many numbers. */
    static long skip(long from, int count) {
        long at = from;
        for (int i = 0; i < count; i++) {
            at += size(at);
        }
        return at;
    }

    /** Returns whether a number has the bytes that {@link #put} gives it. */
    static boolean isShortest(long at) {
        int bytes = (Long.SIZE - Long.numberOfLeadingZeros(get(at)) + 3) / Byte.SIZE;
        return size(at) == bytes + 1 && (bytes < Long.BYTES || (Memory.getByte(at) & 15) == 0);
    }
}
