package dev.torc.commands.data.hyperloglog;

import dev.torc.memory.Memory;

/** The hash of an element, which selects a register and gives it a minimum rank. */
final class Element {
    static final int REGISTERS = 1 << 14;
    private static final int REGISTER_BITS = 14;

    /** The rank of a hash whose bits behind the register's number are all zero. */
    static final int RANK_MAX = Long.SIZE - REGISTER_BITS + 1;

    private static final long SEED = 0xadc83b19L;
    private static final long MULTIPLIER = 0xc6a4a7935bd1e995L;
    private static final int SHIFT = 47;

    private Element() {}

    /** Returns the 64-bit MurmurHash2 (MurmurHash64A, by Austin Appleby), with the seed that the shared format uses. */
    static long hash(long address, int length) {
        long h = SEED ^ length * MULTIPLIER;
        int i = 0;
        for (; i + 8 <= length; i += 8) {
            long k = Memory.getLong(address + i) * MULTIPLIER;
            k = (k ^ k >>> SHIFT) * MULTIPLIER;
            h = (h ^ k) * MULTIPLIER;
        }
        if (i < length) {
            for (int shift = 0; i < length; i++, shift += 8) {
                h ^= (long) Memory.getUnsignedByte(address + i) << shift;
            }
            h *= MULTIPLIER;
        }
        h = (h ^ h >>> SHIFT) * MULTIPLIER;
        return h ^ h >>> SHIFT;
    }

    static int register(long hash) {
        return (int) hash & REGISTERS - 1;
    }

    /** Returns the position of the lowest set bit behind the register's number, counted from 1. */
    static int rank(long hash) {
        return 1 + Long.numberOfTrailingZeros(hash >>> REGISTER_BITS | 1L << RANK_MAX - 1);
    }
}
