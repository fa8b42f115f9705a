package dev.torc.commands.data.hyperloglog;

import dev.torc.memory.Memory;

/**
 * The dense form: all registers in order, 6 bits each, from the lowest bit of the first byte on. So four registers take
 * three bytes.
 */
final class Dense {
    private static final int BITS = 6;
    private static final int MASK = (1 << BITS) - 1;
    private static final long MASK_OF_EIGHT = MASK * 0x0101_0101_0101_0101L;

    /** Bytes of four registers. */
    static final int FOUR = 3;

    /** Bytes of the whole string. */
    static final int LENGTH = Header.LENGTH + Element.REGISTERS / 4 * FOUR;

    private Dense() {}

    /** Returns the offset of a register and its three neighbours in the string. */
    static int offset(int register) {
        return Header.LENGTH + register / 4 * FOUR;
    }

    private static int shift(int register) {
        return register % 4 * BITS;
    }

    private static int four(long at) {
        return Memory.getUnsignedByte(at) | Memory.getUnsignedByte(at + 1) << 8 | Memory.getUnsignedByte(at + 2) << 16;
    }

    static int rank(long string, int register) {
        return four(string + offset(register)) >>> shift(register) & MASK;
    }

    /** Returns eight registers as the bytes of a word. The first one's number is a multiple of 8. */
    static long eight(long string, int register) {
        // The word begins early, so that it ends within the string.
        return Long.expand(Memory.getLong(string + offset(register) - 2) >>> Short.SIZE, MASK_OF_EIGHT);
    }

    /** Writes what {@link #eight} returns. */
    static void putEight(long string, int register, long ranks) {
        long bits = Long.compress(ranks, MASK_OF_EIGHT);
        Memory.putInt(string + offset(register), (int) bits);
        Memory.putShort(string + offset(register) + Integer.BYTES, (int) (bits >>> Integer.SIZE));
    }

    /**
     * Writes a register with its neighbours, in place or to another address.
     *
     * @param rank the register's new rank; the neighbours keep theirs
     */
    static void put(long string, int register, int rank, long to) {
        int four = four(string + offset(register)) & ~(MASK << shift(register)) | rank << shift(register);
        Memory.putShort(to, four);
        Memory.putByte(to + 2, four >>> 16);
    }
}
