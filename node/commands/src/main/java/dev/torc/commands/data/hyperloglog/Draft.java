package dev.torc.commands.data.hyperloglog;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.memory.Memory;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/**
 * A copy of a key's HyperLogLog in the call's scratch memory, which is changed and then stored. It becomes dense when
 * it outgrows {@code hll-sparse-max-bytes}.
 */
final class Draft {
    /** Where the copy begins. The scratch memory has room for {@link Registers}, a sparse copy and a dense one. */
    private static final int COPY = Registers.BYTES;

    private static final int DENSE_COPY = COPY + Sparse.LENGTH_MAX + Sparse.GROWTH_MAX;

    static {
        if (DENSE_COPY + Dense.LENGTH > Call.SCRATCH_BYTES) {
            throw new AssertionError("scratch memory is too small");
        }
    }

    private final Call call;
    private long string;
    private final long sparseMax;
    private int length;

    /** @param record the key's record; 0 makes an empty HyperLogLog */
    Draft(Call call, long record) {
        this.call = call;
        this.string = call.scratch() + COPY;
        this.sparseMax =
                Math.min(call.server().settings().dataTypes.hyperLogLogBytes.longValue(), Sparse.LENGTH_MAX);
        if (record == 0) {
            length = Sparse.writeEmpty(string);
        } else {
            length = Record.stringLength(record);
            requireIntact(length <= Math.max(Sparse.LENGTH_MAX, Dense.LENGTH));
            Memory.copy(Record.valueAddress(record), string, length);
        }
    }

    boolean isSparse() {
        return Header.form(string) == Header.SPARSE;
    }

    private static void requireIntact(boolean isIntact) {
        if (!isIntact) {
            throw new CommandException(HyperLogLogErrors.DAMAGED_HYPERLOGLOG);
        }
    }

    /** Gives a register a rank unless it has a higher one. Returns whether that changed anything. */
    boolean raise(int register, int rank) {
        if (isSparse()) {
            int before = Sparse.rank(string, length, register);
            requireIntact(before >= 0);
            if (before >= rank) {
                return false;
            }
            int after = Sparse.raise(string, length, register, rank, sparseMax);
            if (after > 0) {
                length = after;
                return true;
            }
            makeDense();
        }
        if (Dense.rank(string, register) >= rank) {
            return false;
        }
        Dense.put(string, register, rank, string + Dense.offset(register));
        return true;
    }

    /** Takes the ranks of unpacked {@link Registers}, none of which is lower than the draft's own. */
    void raiseAll(long registers) {
        for (int i = 0; i < Element.REGISTERS; i += Long.BYTES) {
            long ranks = Memory.getLong(registers + i);
            if (ranks != 0 && !isSparse()) {
                Dense.putEight(string, i, ranks);
                continue;
            }
            for (int register = i; ranks != 0; register++, ranks >>>= Byte.SIZE) {
                if ((ranks & 0xFF) != 0) {
                    raise(register, (int) (ranks & 0xFF));
                }
            }
        }
    }

    void makeDense() {
        if (!isSparse()) {
            return;
        }
        requireIntact(Sparse.isValid(string, length));
        long dense = call.scratch() + DENSE_COPY;
        Memory.fill(dense, Dense.LENGTH, 0);
        Header.write(dense, Header.DENSE);
        Memory.putLong(dense + Header.ESTIMATE, Header.estimate(string));
        Registers.forEachRanked(
                string, length, (register, rank) -> Dense.put(dense, register, rank, dense + Dense.offset(register)));
        string = dense;
        length = Dense.LENGTH;
    }

    int[] histogram() {
        return Registers.histogram(string, length);
    }

    void makeStale() {
        Header.makeStale(string);
    }

    /** Stores the draft under its key. */
    void store(Key key, long record) {
        call.updateString(key, record, Record.RAW, string, length);
    }
}
