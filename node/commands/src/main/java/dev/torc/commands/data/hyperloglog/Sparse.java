package dev.torc.commands.data.hyperloglog;

import dev.torc.memory.Memory;

/**
 * The sparse form, for HyperLogLogs that have seen little: runs of registers with the same rank, which together are all
 * registers.
 *
 * <pre>
 * 00nnnnnn           n + 1 registers of rank 0
 * 01nnnnnn nnnnnnnn  the same, for longer runs; the high bits come first
 * 1rrrrrnn           n + 1 registers of rank r + 1
 * </pre>
 */
final class Sparse {
    private static final int LONG_RUN = 0x40;
    private static final int RANKED = 0x80;
    private static final int SHORT_RUN_MAX = 64;
    private static final int RANKED_RUN_MAX = 4;
    private static final int RANK_MAX = 32;

    /** How many runs after a change are checked for neighbours of the same rank. */
    private static final int JOINED_MAX = 5;

    /** The longest string: every register is a run of its own. */
    static final int LENGTH_MAX = Header.LENGTH + Element.REGISTERS;

    /** Most bytes that one change may add. */
    static final int GROWTH_MAX = 3;

    private Sparse() {}

    /** Writes an empty HyperLogLog. Returns its length. */
    static int writeEmpty(long string) {
        Header.write(string, Header.SPARSE);
        return Header.LENGTH + (int) (putRun(string + Header.LENGTH, 0, Element.REGISTERS) - string - Header.LENGTH);
    }

    /** Whether the runs have exactly all registers. */
    static boolean isValid(long string, int length) {
        long end = string + length;
        long registers = 0;
        for (long at = string + Header.LENGTH; at < end; at += size(at)) {
            if (at + size(at) > end) {
                return false;
            }
            registers += run(at);
        }
        return registers == Element.REGISTERS;
    }

    // ---- runs

    static int size(long at) {
        return (Memory.getByte(at) & (RANKED | LONG_RUN)) == LONG_RUN ? 2 : 1;
    }

    /** Returns how many registers the run at an address has. */
    static int run(long at) {
        int code = Memory.getUnsignedByte(at);
        if (code >= RANKED) {
            return (code & 3) + 1;
        }
        return 1 + (code >= LONG_RUN ? (code & 0x3f) << 8 | Memory.getUnsignedByte(at + 1) : code);
    }

    static int rank(long at) {
        int code = Memory.getUnsignedByte(at);
        return code >= RANKED ? (code >>> 2 & 0x1f) + 1 : 0;
    }

    private static int sizeOf(int rank, int registers) {
        return registers == 0 ? 0 : rank == 0 && registers > SHORT_RUN_MAX ? 2 : 1;
    }

    /** Writes a run, which may be empty. Returns the address behind it. */
    private static long putRun(long at, int rank, int registers) {
        if (registers == 0) {
            return at;
        }
        int n = registers - 1;
        if (rank > 0) {
            Memory.putByte(at, RANKED | rank - 1 << 2 | n);
        } else if (registers <= SHORT_RUN_MAX) {
            Memory.putByte(at, n);
        } else {
            Memory.putByte(at, LONG_RUN | n >>> 8);
            Memory.putByte(at + 1, n);
            return at + 2;
        }
        return at + 1;
    }

    // ---- registers

    /** Returns the rank of a register, or -1 if a damaged string lacks it. */
    static int rank(long string, int length, int register) {
        int behind = 0;
        for (long at = string + Header.LENGTH; at + size(at) <= string + length; at += size(at)) {
            behind += run(at);
            if (behind > register) {
                return rank(at);
            }
        }
        return -1;
    }

    /**
     * Raises the rank of an existing register. {@link #GROWTH_MAX} bytes behind the string must be free.
     *
     * @param lengthMax the most bytes that the string may have
     * @return the new length; 0 if only the dense form can store the rank or is small enough, and nothing was changed
     */
    static int raise(long string, int length, int register, int rank, long lengthMax) {
        if (rank > RANK_MAX) {
            return 0;
        }
        long previous = string + Header.LENGTH;
        long at = previous;
        int first = 0;
        while (first + run(at) <= register) {
            first += run(at);
            previous = at;
            at += size(at);
        }
        int others = rank(at);
        int left = register - first;
        int right = run(at) - left - 1;
        int size = size(at);
        int growth = sizeOf(others, left) + 1 + sizeOf(others, right) - size;
        if (growth > 0 && length + growth > lengthMax) {
            return 0;
        }
        Memory.copy(at + size, at + size + growth, string + length - at - size);
        putRun(putRun(putRun(at, others, left), rank, 1), others, right);
        return join(string, length + growth, previous);
    }

    /** Joins neighbouring runs of the same rank from an address on. Returns the new length. */
    private static int join(long string, int length, long from) {
        long end = string + length;
        long at = from;
        for (int i = 0; i < JOINED_MAX && at < end; i++) {
            long next = at + size(at);
            int rank = rank(at);
            if (rank > 0 && next < end && rank(next) == rank && run(at) + run(next) <= RANKED_RUN_MAX) {
                putRun(at, rank, run(at) + run(next));
                Memory.copy(next + 1, next, end - next - 1);
                end--;
            } else {
                at = next;
            }
        }
        return (int) (end - string);
    }
}
