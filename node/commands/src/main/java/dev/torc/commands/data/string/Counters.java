package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.LongDouble;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/**
 * INCR, DECR, INCRBY, DECRBY and INCRBYFLOAT. A missing key counts as 0; the key's expiry stays.
 *
 * <p>Integers allocate nothing. The digits are read in place, written to the loop's scratch memory, and copied over the
 * old ones if the chunk has room.
 */
final class Counters {
    private Counters() {}

    static void decrBy(Call call) {
        long by = call.requireInteger(2);
        if (by == Long.MIN_VALUE) {
            throw new CommandException(StringErrors.DECREMENT_OVERFLOW);
        }
        add(call, -by);
    }

    static void add(Call call, long by) {
        Key key = call.key();
        long record = call.findStringToModify(key);
        long before = integer(record);
        long after = before + by;
        if (((before ^ after) & (by ^ after)) < 0) {
            throw new CommandException(Errors.OVERFLOW);
        }
        call.updateString(key, record, 0, call.scratch(), Numbers.putLong(call.scratch(), after));
        call.reply().integer(after);
    }

    /** Returns a string's value as an integer, or 0 for a missing key. */
    static long integer(long record) {
        if (record == 0) {
            return 0;
        }
        long layout = Record.layout(record);
        return Options.integer(Record.valueAddress(record, layout), Record.valueLength(layout), Errors.NOT_AN_INTEGER);
    }

    static void incrByFloat(Call call) {
        Key key = call.key();
        long record = call.findStringToModify(key);
        LongDouble after = number(record).plus(number(call.address(2), call.length(2)));
        if (!after.isFinite()) {
            throw new CommandException(Errors.NAN_OR_INFINITY);
        }
        byte[] text = after.toBytes();
        Memory.copy(text, 0, call.scratch(), text.length);
        call.updateString(key, record, Record.EMBEDDED, call.scratch(), text.length);
        call.reply().bulk(text);
    }

    /** Returns a string's value as a floating-point number, or 0 for a missing key. */
    static LongDouble number(long record) {
        return record == 0 ? LongDouble.of(0) : number(Record.valueAddress(record), Record.stringLength(record));
    }

    /** Reads the value as a floating-point number. */
    private static LongDouble number(long address, int length) {
        LongDouble number = LongDouble.parse(address, length);
        if (number == null) {
            throw new CommandException(Errors.NOT_A_FLOAT);
        }
        return number;
    }
}
