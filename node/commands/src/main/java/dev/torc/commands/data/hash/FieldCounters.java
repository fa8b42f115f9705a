package dev.torc.commands.data.hash;

import dev.torc.commands.call.Call;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.LongDouble;
import dev.torc.protocol.text.Numbers;
import dev.torc.values.Collection;

/** HINCRBY and HINCRBYFLOAT. A missing field counts as 0. */
final class FieldCounters {
    private FieldCounters() {}

    static void incrBy(Call call) {
        if (!call.requireInteger(3)) {
            return;
        }
        Collection hash = HashCommands.write(call);
        if (hash == null) {
            return;
        }
        long entry = hash.find(call.address(2), call.length(2));
        long before = 0;
        if (entry != 0) {
            if (!Numbers.isLong(hash.value(entry), hash.valueLength(entry))) {
                call.reply().error(Errors.HASH_VALUE_NOT_AN_INTEGER);
                return;
            }
            before = Numbers.parseLong(hash.value(entry), hash.valueLength(entry));
        }
        long by = call.integer(3);
        long after = before + by;
        if (((before ^ after) & (by ^ after)) < 0) {
            call.reply().error(Errors.OVERFLOW);
            return;
        }
        hash.update(call.address(2), call.length(2), call.scratch(), Numbers.putLong(call.scratch(), after));
        call.reply().integer(after);
    }

    static void incrByFloat(Call call) {
        LongDouble by = LongDouble.parse(call.address(3), call.length(3));
        if (by == null || !by.isFinite()) {
            call.reply().error(by == null ? Errors.NOT_A_FLOAT : Errors.IS_NAN_OR_INFINITY);
            return;
        }
        Collection hash = HashCommands.write(call);
        if (hash == null) {
            return;
        }
        long entry = hash.find(call.address(2), call.length(2));
        LongDouble before =
                entry == 0 ? LongDouble.of(0) : LongDouble.parse(hash.value(entry), hash.valueLength(entry));
        if (before == null) {
            call.reply().error(Errors.HASH_VALUE_NOT_A_FLOAT);
            return;
        }
        LongDouble after = before.plus(by);
        if (!after.isFinite()) {
            call.reply().error(Errors.NAN_OR_INFINITY);
            return;
        }
        byte[] text = after.toBytes();
        Memory.copy(text, 0, call.scratch(), text.length);
        hash.update(call.address(2), call.length(2), call.scratch(), text.length);
        call.reply().bulk(text);
    }
}
