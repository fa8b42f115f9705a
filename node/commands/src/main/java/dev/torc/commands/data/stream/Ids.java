package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.memory.Memory;
import dev.torc.values.stream.StreamId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads ids from arguments: {@code ms-seq}, or only the milliseconds. */
final class Ids {
    private static final int LENGTH_MAX = 127;

    private Ids() {}

    /** Returns argument {@code i} as an id. */
    static StreamId one(Call call, int i) {
        return require(find(call, i));
    }

    private static StreamId require(@Nullable StreamId id) {
        if (id == null) {
            throw new CommandException(StreamErrors.BAD_STREAM_ID);
        }
        return id;
    }

    /** Returns argument {@code i} as an id, or null if it is not one. */
    static @Nullable StreamId find(Call call, int i) {
        return parse(call.address(i), call.length(i), 0);
    }

    /** Returns some arguments as ids. */
    static List<StreamId> all(Call call, int from, int end) {
        List<StreamId> ids = new ArrayList<>(end - from);
        for (int i = from; i < end; i++) {
            ids.add(one(call, i));
        }
        return ids;
    }

    /** Returns the first id of a range: an id, "-", "+", or "(" and the id before it. */
    static StreamId start(Call call, int i) {
        StreamId id = border(call, i, 0);
        if (!isOpen(call, i)) {
            return id;
        }
        if (id.equals(StreamId.MAX)) {
            throw new CommandException(StreamErrors.BAD_STREAM_START);
        }
        return id.next();
    }

    /** Returns the last id of a range: an id, "-", "+", or "(" and the id after it. */
    static StreamId end(Call call, int i) {
        StreamId id = border(call, i, -1);
        if (!isOpen(call, i)) {
            return id;
        }
        if (id.equals(StreamId.MIN)) {
            throw new CommandException(StreamErrors.BAD_STREAM_END);
        }
        return id.previous();
    }

    private static boolean isOpen(Call call, int i) {
        return call.length(i) > 1 && Memory.getByte(call.address(i)) == '(';
    }

    private static StreamId border(Call call, int i, long missingSeq) {
        if (call.is(i, "-")) {
            return StreamId.MIN;
        }
        if (call.is(i, "+")) {
            return StreamId.MAX;
        }
        int open = isOpen(call, i) ? 1 : 0;
        return require(parse(call.address(i) + open, call.length(i) - open, missingSeq));
    }

    private static @Nullable StreamId parse(long address, int length, long missingSeq) {
        if (length > LENGTH_MAX) {
            return null;
        }
        int dash = dash(address, length);
        if (!isNumber(address, dash)) {
            return null;
        }
        if (dash == length) {
            return new StreamId(number(address, dash), missingSeq);
        }
        long seq = address + dash + 1;
        int seqLength = length - dash - 1;
        return isNumber(seq, seqLength) ? new StreamId(number(address, dash), number(seq, seqLength)) : null;
    }

    /** Returns the offset of the first dash, or {@code length} if there is none. */
    static int dash(long address, int length) {
        int dash = 0;
        while (dash < length && Memory.getByte(address + dash) != '-') {
            dash++;
        }
        return dash;
    }

    /** Returns whether a text is an unsigned number of 64 bits. It may have leading zeros. */
    static boolean isNumber(long address, int length) {
        long value = 0;
        int first = firstDigit(address, length);
        for (int i = first; i < length; i++) {
            int digit = Memory.getByte(address + i) - '0';
            boolean fits = Long.compareUnsigned(value, Long.divideUnsigned(-1, 10)) < 0
                    || value == Long.divideUnsigned(-1, 10) && digit <= 5;
            if (digit < 0 || digit > 9 || !fits) {
                return false;
            }
            value = value * 10 + digit;
        }
        return length > first;
    }

    /** Passes over white space and a plus sign, as C's {@code strtoull} does. */
    private static int firstDigit(long address, int length) {
        int i = 0;
        while (i < length && " \t\n\u000B\f\r".indexOf(Memory.getByte(address + i)) >= 0) {
            i++;
        }
        return i < length && Memory.getByte(address + i) == '+' ? i + 1 : i;
    }

    static long number(long address, int length) {
        long value = 0;
        for (int i = firstDigit(address, length); i < length; i++) {
            value = value * 10 + Memory.getByte(address + i) - '0';
        }
        return value;
    }
}
