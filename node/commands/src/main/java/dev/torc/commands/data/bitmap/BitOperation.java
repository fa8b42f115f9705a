package dev.torc.commands.data.bitmap;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.memory.Memory;
import dev.torc.memory.Scratch;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Origin;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/** BITOP: combines strings bit by bit. Shorter strings count as if they ended in zeros. */
final class BitOperation {
    private enum Operation {
        AND,
        OR,
        XOR,
        NOT,
        /** Bits of the first string that no other has. */
        DIFF,
        /** Bits of the other strings that the first does not have. */
        DIFF1,
        /** Bits of the first string that another has too. */
        ANDOR,
        /** Bits that exactly one string has. */
        ONE;

        long of(long word, long others) {
            return switch (this) {
                case AND, ANDOR -> word & others;
                case OR, ONE -> word | others;
                case XOR -> word ^ others;
                case NOT -> ~word;
                case DIFF -> word & ~others;
                case DIFF1 -> others & ~word;
            };
        }

        boolean comparesFirst() {
            return this == DIFF || this == DIFF1 || this == ANDOR;
        }
    }

    private BitOperation() {}

    /** Returns the bytes of the longest string. */
    static long need(Call call) {
        long longest = 0;
        for (int i = 3; i < call.count(); i++) {
            longest = Math.max(longest, call.keyspace().valueLength(call.db(), call.key(i), call.nowMs()));
        }
        return longest;
    }

    static void run(Call call) {
        Operation operation = Options.oneOf(call, 1, Operation.values(), Errors.SYNTAX);
        if (operation == Operation.NOT && call.count() != 4) {
            throw new CommandException(BitmapErrors.BITOP_NOT_ONE_KEY);
        }
        if (operation.comparesFirst() && call.count() == 4) {
            throw new CommandException("ERR BITOP " + operation + " must be called with at least two source keys.");
        }
        long[] records = new long[call.count() - 3];
        int longest = 0;
        for (int i = 0; i < records.length; i++) {
            records[i] = Call.requireString(call.findView(call.key(i + 3)));
            longest = Math.max(longest, Record.stringLength(records[i]));
        }
        Key target = call.key(2);
        if (longest == 0) {
            call.delete(target);
        } else {
            long bytes = (long) longest + Long.BYTES;
            long size = operation == Operation.ONE ? 2 * bytes : bytes;
            try (Scratch large = new Scratch(call.keyspace().pages())) {
                long result = size <= Call.SCRATCH_BYTES ? call.scratch() : large.room(size);
                int folded = records.length - 1;
                int copied = Record.stringLength(records[folded]);
                if (operation == Operation.NOT) {
                    copied = longest; // the result's old bytes do not matter
                } else {
                    Memory.copy(call.values().address(records[folded--]), result, copied);
                }
                Memory.fill(result + copied, size - copied, 0);
                for (int i = folded; i >= 0; i--) {
                    Operation step = i > 0 && operation.comparesFirst() ? Operation.OR : operation;
                    fold(step, call.values().address(records[i]), Record.stringLength(records[i]), result, longest);
                }
                call.setString(target, Record.RAW, result, longest, Record.NEVER, Origin.BUILT.extension());
            }
        }
        call.reply().integer(longest);
    }

    /**
     * Combines a string with the result of those after it, so that only one source at a time is decompressed.
     *
     * @param result has a spare word after its last byte. For ONE, the bits that several strings have follow
     */
    private static void fold(Operation operation, long string, int length, long result, int resultLength) {
        long several = result + resultLength + Long.BYTES;
        int at = 0;
        if (operation != Operation.ONE) {
            at = length / Long.BYTES * Long.BYTES;
            foldWords(operation, string, result, length / Long.BYTES);
        }
        for (; at < resultLength; at += Long.BYTES) {
            long word = word(string, length, at);
            long others = Memory.peekLong(result + at);
            long bits = operation.of(word, others);
            if (operation == Operation.ONE) {
                long repeated = Memory.getLong(several + at) | word & others;
                Memory.putLong(several + at, repeated);
                bits &= ~repeated;
            }
            Memory.putLong(result + at, bits);
        }
    }

    /** Needs no branch, because any function of two bits is an XOR of some of 1, the two bits, and their AND. */
    private static void foldWords(Operation operation, long string, long result, int words) {
        long constant = operation.of(0, 0);
        long ofWord = operation.of(-1, 0) ^ constant;
        long ofOthers = operation.of(0, -1) ^ constant;
        long ofBoth = operation.of(-1, -1) ^ constant ^ ofWord ^ ofOthers;
        for (int i = 0; i < words; i++) {
            long at = (long) i * Long.BYTES;
            long word = Memory.getLong(string + at);
            long others = Memory.peekLong(result + at);
            Memory.putLong(result + at, constant ^ (others & ofOthers) ^ (word & (ofWord ^ (others & ofBoth))));
        }
    }

    /** Returns eight bytes of a string, with zeros behind its end. */
    private static long word(long string, int length, int at) {
        if (length - at >= Long.BYTES) {
            return Memory.getLong(string + at);
        }
        long word = 0;
        for (int i = length - 1; i >= at; i--) {
            word = word << Byte.SIZE | Memory.getUnsignedByte(string + i);
        }
        return word;
    }
}
