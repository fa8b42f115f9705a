package dev.torc.commands.data.bitmap;

import dev.torc.commands.call.Call;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Key;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;

/** BITOP: combines strings bit by bit. Shorter strings count as if they ended in zeros. */
final class BitOperation {
    private static final String[] NAMES = {"and", "or", "xor", "not"};
    private static final int AND = 0;
    private static final int OR = 1;
    private static final int XOR = 2;
    private static final int NOT = 3;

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
        int operation = 0;
        while (operation < NAMES.length && !call.is(1, NAMES[operation])) {
            operation++;
        }
        if (operation == NAMES.length) {
            call.reply().error(Errors.SYNTAX);
            return;
        }
        if (operation == NOT && call.count() != 4) {
            call.reply().error(BitmapErrors.BITOP_NOT_ONE_KEY);
            return;
        }
        long[] records = new long[call.count() - 3];
        int longest = 0;
        for (int i = 0; i < records.length; i++) {
            records[i] = call.find(call.key(i + 3));
            if (!BitmapCommands.isString(call, records[i])) {
                return;
            }
            longest = Math.max(longest, length(records[i]));
        }
        Key target = call.key(2);
        if (longest == 0) {
            if (call.findKey(target, Access.PEEK) != 0) {
                call.partition(target).delete(call.db(), target);
            }
        } else {
            try (NativeBuffer buffer = NativeBuffer.confined(longest)) {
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

    private static void combine(int operation, long[] records, long result, int length) {
        for (int k = 0; k < records.length; k++) {
            long from = records[k] == 0 ? 0 : Record.valueAddress(records[k], Record.layout(records[k]));
            int own = length(records[k]);
            for (int i = 0; i < length; i++) {
                int other = i < own ? Memory.getByte(from + i) : 0;
                int before = Memory.getByte(result + i);
                int after = switch (operation) {
                    case AND -> k == 0 ? other : before & other;
                    case OR -> before | other;
                    case XOR -> before ^ other;
                    default -> ~other;
                };
                Memory.putByte(result + i, after);
            }
        }
    }
}
