package dev.torc.commands.data.bitmap;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Options;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Record;

/**
 * BITCOUNT and BITPOS: bits in a range of a string. The range is given in bytes or bits; negative positions count from
 * the end.
 */
final class BitRanges {
    private BitRanges() {}

    static void count(Call call) {
        if (call.count() == 3 || call.count() > 5) {
            call.reply().error(Errors.SYNTAX);
            return;
        }
        boolean hasRange = call.count() > 3;
        if (hasRange && !Options.areIntegers(call, 2) || call.count() == 5 && !isUnit(call, 4)) {
            return;
        }
        long record = call.find(call.key());
        if (!BitmapCommands.isString(call, record)) {
            return;
        }
        if (record == 0 || hasRange && call.integer(2) < 0 && call.integer(2) > call.integer(3)) {
            call.reply().integer(0);
            return;
        }
        long layout = Record.layout(record);
        long first = 0;
        long last = 8L * Record.valueLength(layout) - 1;
        if (hasRange) {
            int unit = call.count() == 5 && call.is(4, "bit") ? 1 : 8;
            long size = (last + 1) / unit;
            first = from(call.integer(2), size) * unit;
            last = to(call.integer(3), size) * unit + unit - 1;
        }
        call.reply().integer(count(Record.valueAddress(record, layout), first, last));
    }

    private static boolean isUnit(Call call, int i) {
        if (call.is(i, "bit") || call.is(i, "byte")) {
            return true;
        }
        call.reply().error(Errors.SYNTAX);
        return false;
    }

    private static long from(long index, long size) {
        return Math.min(size, Math.max(0, index < 0 ? index + size : index));
    }

    private static long to(long index, long size) {
        return Math.min(size - 1, Math.max(0, index < 0 ? index + size : index));
    }

    private static long count(long string, long first, long last) {
        long bits = 0;
        long at = first;
        while (at <= last) {
            if ((at & 7) == 0 && at + 63 <= last) {
                bits += Long.bitCount(Memory.getLong(string + (at >>> 3)));
                at += 64;
            } else {
                bits += bit(string, at++);
            }
        }
        return bits;
    }

    private static int bit(long string, long at) {
        return Memory.getUnsignedByte(string + (at >>> 3)) >>> (7 - (at & 7)) & 1;
    }

    static void position(Call call) {
        if (!call.requireInteger(2)) {
            return;
        }
        long wanted = call.integer(2);
        if ((wanted & ~1) != 0) {
            call.reply().error(BitmapErrors.BAD_BIT_TO_FIND);
            return;
        }
        if (call.count() > 6) {
            call.reply().error(Errors.SYNTAX);
            return;
        }
        if (call.count() > 3 && !call.requireInteger(3)
                || call.count() == 6 && !isUnit(call, 5)
                || call.count() > 4 && !call.requireInteger(4)) {
            return;
        }
        long record = call.find(call.key());
        if (!BitmapCommands.isString(call, record)) {
            return;
        }
        if (record == 0) {
            call.reply().integer(wanted == 0 ? 0 : -1);
            return;
        }
        long layout = Record.layout(record);
        long first = 0;
        long last = 8L * Record.valueLength(layout) - 1;
        if (call.count() > 3) {
            int unit = call.count() == 6 && call.is(5, "bit") ? 1 : 8;
            long size = (last + 1) / unit;
            first = from(call.integer(3), size) * unit;
            last = call.count() > 4 ? to(call.integer(4), size) * unit + unit - 1 : last;
        }
        long found = find(Record.valueAddress(record, layout), (int) wanted, first, last);
        // Behind the string's end there are zeros, unless the command names an end.
        boolean isBehind = found < 0 && wanted == 0 && call.count() < 5 && first <= last;
        call.reply().integer(isBehind ? last + 1 : found);
    }

    private static long find(long string, int wanted, long first, long last) {
        long skipped = wanted == 0 ? -1L : 0;
        long at = first;
        while (at <= last) {
            if ((at & 7) == 0 && at + 63 <= last && Memory.getLong(string + (at >>> 3)) == skipped) {
                at += 64;
            } else if (bit(string, at) == wanted) {
                return at;
            } else {
                at++;
            }
        }
        return -1;
    }
}
