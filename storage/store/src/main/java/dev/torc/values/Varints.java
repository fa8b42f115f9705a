package dev.torc.values;

import dev.torc.memory.Memory;

/** Non-negative numbers of 31 bits in one to five bytes: seven bits a byte, least significant first. */
public final class Varints {
    private Varints() {}

    public static int size(int value) {
        return value < 1 << 7 ? 1 : value < 1 << 14 ? 2 : value < 1 << 21 ? 3 : value < 1 << 28 ? 4 : 5;
    }

    /** Writes a number and returns the address after it. */
    public static long put(long address, int value) {
        long at = address;
        int rest = value;
        while (rest >= 0x80) {
            Memory.putByte(at++, rest | 0x80);
            rest >>>= 7;
        }
        Memory.putByte(at++, rest);
        return at;
    }

    /** Reads five bytes at most, whatever they are: the store reads ahead in bytes that may no longer be a record. */
    public static int get(long address) {
        int first = Memory.getByte(address);
        return first >= 0 ? first : getLong(address);
    }

    private static int getLong(long address) {
        int value = 0;
        for (int i = 0; i < 5; i++) {
            int b = Memory.getByte(address + i);
            value |= (b & 0x7F) << 7 * i;
            if (b >= 0) {
                break;
            }
        }
        return value;
    }
}
