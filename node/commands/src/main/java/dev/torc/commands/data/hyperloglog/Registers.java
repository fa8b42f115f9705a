package dev.torc.commands.data.hyperloglog;

import dev.torc.memory.Memory;

/** Reads all registers of a valid HyperLogLog at once: counts them by rank, or unpacks them to one byte each. */
final class Registers {
    /** Bytes of all registers when unpacked. */
    static final int BYTES = Element.REGISTERS;

    private Registers() {}

    /** Returns how many registers have each rank. */
    static int[] histogram(long string, int length) {
        int[] histogram = new int[1 << 6];
        if (Header.form(string) == Header.SPARSE) {
            for (long at = string + Header.LENGTH; at < string + length; at += Sparse.size(at)) {
                histogram[Sparse.rank(at)] += Sparse.run(at);
            }
        } else {
            for (int i = 0; i < Element.REGISTERS; i++) {
                histogram[Dense.rank(string, i)]++;
            }
        }
        return histogram;
    }

    static int[] histogram(long registers) {
        int[] histogram = new int[1 << 6];
        for (int i = 0; i < Element.REGISTERS; i++) {
            histogram[Memory.getByte(registers + i)]++;
        }
        return histogram;
    }

    static void clear(long registers) {
        Memory.fill(registers, BYTES, 0);
    }

    /** Raises unpacked registers to the ranks that a HyperLogLog has. */
    static void raise(long registers, long string, int length) {
        forEachRanked(string, length, (register, rank) -> {
            if (rank > Memory.getByte(registers + register)) {
                Memory.putByte(registers + register, rank);
            }
        });
    }

    /** Visits registers that are not empty. */
    @FunctionalInterface
    interface Visitor {
        void visit(int register, int rank);
    }

    static void forEachRanked(long string, int length, Visitor visitor) {
        if (Header.form(string) == Header.SPARSE) {
            int register = 0;
            for (long at = string + Header.LENGTH; at < string + length; at += Sparse.size(at)) {
                int rank = Sparse.rank(at);
                int behind = register + Sparse.run(at);
                for (int i = register; rank > 0 && i < behind; i++) {
                    visitor.visit(i, rank);
                }
                register = behind;
            }
        } else {
            for (int i = 0; i < Element.REGISTERS; i++) {
                int rank = Dense.rank(string, i);
                if (rank > 0) {
                    visitor.visit(i, rank);
                }
            }
        }
    }
}
