package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Record;
import dev.torc.store.StringEditor;
import dev.torc.store.hashing.Key;

/** APPEND, SETRANGE, GETRANGE and its old name SUBSTR. Strings that they change have the encoding "raw" afterwards. */
final class Ranges {
    /** A client that reads a longer prefix is after the whole value, or samples it. */
    private static final int SHORT_PREFIX = 8 << 10;

    private Ranges() {}

    static void append(Call call) {
        Key key = call.key();
        long record = call.findStringToModify(key);
        if (record == 0) {
            call.updateString(key, 0, 0, call.address(2), call.length(2));
            call.reply().integer(call.length(2));
            return;
        }
        int before = Record.stringLength(record);
        StringCommands.checkLength(call, before, call.length(2));
        call.setRange(key, record, before, call.address(2), call.length(2));
        call.reply().integer(before + call.length(2));
    }

    static void setRange(Call call) {
        long offset = call.requireInteger(2);
        if (offset < 0) {
            throw new CommandException(StringErrors.OFFSET_OUT_OF_RANGE);
        }
        Key key = call.key();
        long record = call.findStringToModify(key);
        int before = Record.stringLength(record);
        int length = call.length(3);
        if (length == 0) {
            call.reply().integer(before); // an empty value changes nothing
        } else {
            StringCommands.checkLength(call, offset, length);
            call.setRange(key, record, (int) offset, call.address(3), call.length(3));
            call.reply().integer(Math.max(before, offset + length));
        }
    }

    /** Returns how many bytes SETRANGE adds beyond its arguments: the gap between the string's end and the offset. */
    static long setRangeNeed(Call call) {
        long offset = Numbers.parseLong(call.address(2), call.length(2));
        int length = call.length(3);
        if (offset < 0 || length == 0 || offset > StringCommands.maxLength(call) - length) {
            return 0;
        }
        int before = call.keyspace().valueLength(call.db(), call.key(1), call.nowMs());
        return Math.max(0, offset - before) + room(before, offset + length);
    }

    /**
     * Returns how many bytes APPEND adds beyond its argument. Looks the string up only if the most that it can be would
     * not fit.
     */
    static long appendNeed(Call call) {
        if (!call.keyspace().memory().isShortOf((long) StringEditor.APPEND_ROOM_MAX + call.length(2))) {
            return 0;
        }
        int before = call.keyspace().valueLength(call.db(), call.key(1), call.nowMs());
        return room(before, (long) before + call.length(2));
    }

    /** Returns how much spare room a growing string may get for later appends. */
    private static long room(int before, long after) {
        return before == 0 || after <= before ? 0 : StringEditor.appendRoom(after);
    }

    static void getRange(Call call) {
        long start = call.requireInteger(2);
        long end = call.requireInteger(3);
        if (start != 0 || end >= 0 && end < SHORT_PREFIX) {
            call.values().expectPartialRead();
        }
        long record = Call.requireString(call.findView(call.key()));
        int length = Record.stringLength(record);
        // Both before the first byte: Redis answers with the first byte unless they are the wrong way round.
        boolean reversed = start < 0 && end < 0 && start > end;
        long from = Math.max(0, start < 0 ? start + length : start);
        long to = Math.min(length - 1L, Math.max(0, end < 0 ? end + length : end));
        if (reversed || from > to) {
            call.reply().bulk(0, 0);
        } else {
            call.reply().bulk(call.values().address(record) + from, (int) (to - from + 1));
        }
    }
}
