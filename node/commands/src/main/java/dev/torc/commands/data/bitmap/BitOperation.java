package dev.torc.commands.data.bitmap;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Partition.Access;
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
            records[i] = call.findString(call.key(i + 3), Access.READ);
            longest = Math.max(longest, length(records[i]));
        }
        Key target = call.key(2);
        if (longest == 0) {
            call.delete(target);
        } else {
            try (NativeBuffer buffer = NativeBuffer.confined((long) longest + Long.BYTES)) {
                long result = buffer.address();
                combine(operation, records, result, longest);
                call.partition(target)
                        .set(call.db(), target, Record.STRING, Record.RAW, result, longest, Record.NEVER, call.nowMs());
            }
        }
        call.reply().integer(longest);
    }

    private static int length(long record) {
        return record == 0 ? 0 : Record.valueLength(Record.layout(record));
    }

    /** @param result has room for a whole word behind its last byte */
    private static void combine(Operation operation, long[] records, long result, int length) {
        long[] values = new long[records.length];
        int[] lengths = new int[records.length];
        for (int k = 0; k < records.length; k++) {
            values[k] = records[k] == 0 ? 0 : Record.valueAddress(records[k], Record.layout(records[k]));
            lengths[k] = length(records[k]);
        }
        for (int at = 0; at < length; at += Long.BYTES) {
            long first = word(values[0], lengths[0], at);
            long all = first;
            long odd = first;
            long others = 0;
            long several = 0;
            for (int k = 1; k < values.length; k++) {
                long word = word(values[k], lengths[k], at);
                several |= (first | others) & word;
                all &= word;
                odd ^= word;
                others |= word;
            }
            long bits = switch (operation) {
                case AND -> all;
                case OR -> first | others;
                case XOR -> odd;
                case NOT -> ~first;
                case DIFF -> first & ~others;
                case DIFF1 -> others & ~first;
                case ANDOR -> first & others;
                case ONE -> odd & ~several;
            };
            Memory.putLong(result + at, bits);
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
