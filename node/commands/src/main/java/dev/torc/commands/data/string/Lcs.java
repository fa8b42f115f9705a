package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.Record;

/** LCS: the longest common subsequence of two strings, as text, as its length, or as the ranges that match. */
final class Lcs {
    /** Bytes of a cell in Redis's table, which may be as large as a bulk string. Torc refuses the same lengths. */
    private static final int REDIS_CELL_BYTES = 4;

    private Lcs() {}

    static void lcs(Call call) {
        long a = call.findView(call.key(1));
        long b = call.findView(call.key(2));
        if (a != 0 && Record.type(a) != Record.STRING || b != 0 && Record.type(b) != Record.STRING) {
            throw new CommandException(StringErrors.LCS_NOT_STRINGS);
        }
        boolean onlyLength = false;
        boolean ranges = false;
        boolean withLengths = false;
        long minLength = 0;
        for (int i = 3; i < call.count(); i++) {
            if (call.is(i, "idx")) {
                ranges = true;
            } else if (call.is(i, "len")) {
                onlyLength = true;
            } else if (call.is(i, "withmatchlen")) {
                withLengths = true;
            } else if (call.is(i, "minmatchlen") && i + 1 < call.count()) {
                minLength = call.requireInteger(++i);
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        if (ranges && onlyLength) {
            throw new CommandException(StringErrors.LCS_LEN_AND_IDX);
        }
        int lengthA = Record.stringLength(a);
        int lengthB = Record.stringLength(b);
        long limit = call.server().settings().network.maxBulkLength.longValue();
        if ((lengthA + 1L) * (lengthB + 1L) > limit / REDIS_CELL_BYTES) {
            throw new CommandException(StringErrors.LCS_MEMORY);
        }
        long addressA = call.values().address(a);
        long addressB = call.values().secondAddress(b);
        try (LcsTable table = new LcsTable(addressA, lengthA, addressB, lengthB, !onlyLength)) {
            if (onlyLength) {
                call.reply().integer(table.length());
            } else if (ranges) {
                replyRanges(call.reply(), table, minLength, withLengths);
            } else {
                call.reply().bulk(table.subsequence(), table.length());
            }
        } catch (OutOfMemoryError e) {
            call.reply().error(StringErrors.LCS_NO_MEMORY); // only where the limit was set far beyond its default
        }
    }

    /** Replies with the matching ranges, from the last to the first, as Redis does. */
    private static void replyRanges(Reply reply, LcsTable table, long minLength, boolean withLengths) {
        reply.map(2);
        reply.bulk("matches");
        long begin = reply.beginDeferred();
        int[] count = new int[1];
        table.forEachMatch((startA, startB, length) -> {
            if (length >= minLength) {
                count[0]++;
                reply.array(withLengths ? 3 : 2);
                replyRange(reply, startA, length);
                replyRange(reply, startB, length);
                if (withLengths) {
                    reply.integer(length);
                }
            }
        });
        reply.endArray(begin, count[0]);
        reply.field("len", table.length());
    }

    private static void replyRange(Reply reply, int start, int length) {
        reply.array(2);
        reply.integer(start);
        reply.integer(start + length - 1L);
    }
}
