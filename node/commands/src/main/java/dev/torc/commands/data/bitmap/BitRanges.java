package dev.torc.commands.data.bitmap;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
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
            throw new CommandException(Errors.SYNTAX);
        }
        boolean hasRange = call.count() > 3;
        long start = hasRange ? call.requireInteger(2) : 0;
        long end = hasRange ? call.requireInteger(3) : -1;
        int unit = unit(call, 4);
        call.values().expectPartialRead();
        long record = Call.requireString(call.findView(call.key()));
        if (record == 0 || start < 0 && start > end) {
            call.reply().integer(0);
            return;
        }
        long size = 8L * Record.stringLength(record) / unit;
        long first = from(start, size) * unit;
        long last = to(end, size) * unit + unit - 1;
        call.reply().integer(count(call.values().address(record), first, last));
    }

    /** Returns the bits of the unit in argument {@code i}. Without that argument it is a byte. */
    private static int unit(Call call, int i) {
        if (i >= call.count() || call.is(i, "byte")) {
            return Byte.SIZE;
        }
        if (!call.is(i, "bit")) {
            throw new CommandException(Errors.SYNTAX);
        }
        return 1;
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
        for (; at <= last && (at & 7) != 0; at++) {
            bits += bit(string, at);
        }
        int words = wholeWords(at, last);
        bits += countInWords(string + (at >>> 3), words);
        for (at += (long) words * Long.SIZE; at <= last; at++) {
            bits += bit(string, at);
        }
        return bits;
    }

    private static int wholeWords(long first, long last) {
        return (int) (Math.max(0, last + 1 - first) / Long.SIZE);
    }

    /** The JIT compiler vectorizes a loop of this form. */
    private static long countInWords(long address, int words) {
        long bits = 0;
        for (int i = 0; i < words; i++) {
            bits += Long.bitCount(Memory.getLong(address + (long) i * Long.BYTES));
        }
        return bits;
    }

    static int bit(long string, long at) {
        return Memory.getUnsignedByte(string + (at >>> 3)) >>> (7 - (at & 7)) & 1;
    }

    static void position(Call call) {
        long wanted = call.requireInteger(2);
        if ((wanted & ~1) != 0) {
            throw new CommandException(BitmapErrors.BAD_BIT_TO_FIND);
        }
        if (call.count() > 6) {
            throw new CommandException(Errors.SYNTAX);
        }
        long start = call.count() > 3 ? call.requireInteger(3) : 0;
        int unit = unit(call, 5);
        long end = call.count() > 4 ? call.requireInteger(4) : -1;
        call.values().expectPartialRead();
        long record = Call.requireString(call.findView(call.key()));
        if (record == 0) {
            call.reply().integer(wanted == 0 ? 0 : -1);
            return;
        }
        long size = 8L * Record.stringLength(record) / unit;
        long first = from(start, size) * unit;
        long last = to(end, size) * unit + unit - 1;
        long found = find(call.values().address(record), (int) wanted, first, last);
        // Behind the string's end there are zeros, unless the command names an end.
        boolean isBehind = found < 0 && wanted == 0 && call.count() < 5 && first <= last;
        call.reply().integer(isBehind ? last + 1 : found);
    }

    private static long find(long string, int wanted, long first, long last) {
        long at = first;
        for (; at <= last && (at & 7) != 0; at++) {
            if (bit(string, at) == wanted) {
                return at;
            }
        }
        at += (long) skipWords(string + (at >>> 3), wholeWords(at, last), wanted == 0 ? -1L : 0) * Long.SIZE;
        for (; at <= last; at++) {
            if (bit(string, at) == wanted) {
                return at;
            }
        }
        return -1;
    }

    /** Returns how many words at an address are equal to a given one. */
    private static int skipWords(long address, int words, long skipped) {
        for (int i = 0; i < words; i++) {
            if (Memory.getLong(address + (long) i * Long.BYTES) != skipped) {
                return i;
            }
        }
        return words;
    }
}
