package dev.torc.commands.data.hyperloglog;

import dev.torc.memory.Memory;

/** Reads all registers of a valid HyperLogLog at once: counts them by rank, or unpacks them to one byte each. */
final class Registers {
    /** Bytes of all registers when unpacked. */
    static final int BYTES = Element.REGISTERS;

    private static final int RANKS = 64;
    private static final int LANES = Long.BYTES;
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

    private Registers() {}

    /** Returns how many registers have each rank. */
    static int[] histogram(long string, int length) {
        int[] lanes = new int[LANES * RANKS];
        if (Header.form(string) == Header.SPARSE) {
            for (long at = string + Header.LENGTH; at < string + length; at += Sparse.size(at)) {
                lanes[Sparse.rank(at)] += Sparse.run(at);
            }
        } else {
            for (int i = 0; i < Element.REGISTERS; i += Long.BYTES) {
                count(Dense.eight(string, i), lanes);
            }
        }
        return sum(lanes);
    }

    static int[] histogram(long registers) {
        int[] lanes = new int[LANES * RANKS];
        int empty = 0;
        for (int i = 0; i < Element.REGISTERS; i += Long.BYTES) {
            long ranks = Memory.getLong(registers + i);
            if (ranks == 0) {
                empty += Long.BYTES;
            } else {
                count(ranks, lanes);
            }
        }
        lanes[0] += empty;
        return sum(lanes);
    }

    /** Neighbors often have the same rank. With a histogram for each, no increment waits for the previous one. */
    private static void count(long ranks, int[] lanes) {
        for (int lane = 0; lane < LANES; lane++) {
            lanes[lane * RANKS + ((int) (ranks >>> lane * Byte.SIZE) & RANKS - 1)]++;
        }
    }

    private static int[] sum(int[] lanes) {
        int[] histogram = new int[RANKS];
        for (int i = 0; i < lanes.length; i++) {
            histogram[i % RANKS] += lanes[i];
        }
        return histogram;
    }

    static void clear(long registers) {
        Memory.fill(registers, BYTES, 0);
    }

    /** Raises unpacked registers to the ranks that a HyperLogLog has. */
    static void raise(long registers, long string, int length) {
        if (Header.form(string) == Header.DENSE) {
            for (int i = 0; i < Element.REGISTERS; i += Long.BYTES) {
                Memory.putLong(registers + i, higher(Memory.getLong(registers + i), Dense.eight(string, i)));
            }
            return;
        }
        forEachRanked(string, length, (register, rank) -> {
            if (rank > Memory.getByte(registers + register)) {
                Memory.putByte(registers + register, rank);
            }
        });
    }

    /** Returns the higher of each pair of bytes. All are below 128. */
    private static long higher(long a, long b) {
        long atLeast = ((a | HIGH_BITS) - b) & HIGH_BITS;
        long fromA = atLeast - (atLeast >>> 7);
        return (a & fromA) | (b & ~fromA);
    }

    /** Visits registers that are not empty. */
    @FunctionalInterface
    interface Visitor {
        void visit(int register, int rank);
    }

    /** The HyperLogLog must be sparse. */
    static void forEachRanked(long string, int length, Visitor visitor) {
        int register = 0;
        for (long at = string + Header.LENGTH; at < string + length; at += Sparse.size(at)) {
            int rank = Sparse.rank(at);
            int behind = register + Sparse.run(at);
            for (int i = register; rank > 0 && i < behind; i++) {
                visitor.visit(i, rank);
            }
            register = behind;
        }
    }
}
