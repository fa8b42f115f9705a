package dev.torc.commands.data.hash;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.Origins;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.LongDouble;
import dev.torc.protocol.text.Numbers;
import dev.torc.values.Collection;

/** HINCRBY and HINCRBYFLOAT. A missing field counts as 0. */
final class FieldCounters {
    private FieldCounters() {}

    static void incrBy(Call call) {
        long by = call.requireInteger(3);
        Collection hash = HashCommands.write(call);
        boolean isNew = hash.isEmpty();
        long entry = hash.find(call.address(2), call.length(2));
        long before = entry == 0
                ? 0
                : Options.integer(hash.value(entry), hash.valueLength(entry), Errors.HASH_VALUE_NOT_AN_INTEGER);
        long after = before + by;
        if (((before ^ after) & (by ^ after)) < 0) {
            throw new CommandException(Errors.OVERFLOW);
        }
        hash.update(entry, call.address(2), call.length(2), call.scratch(), Numbers.putLong(call.scratch(), after));
        call.reply().integer(after);
        if (isNew) {
            Origins.builtHash(call);
        }
    }

    static void incrByFloat(Call call) {
        LongDouble by = LongDouble.parse(call.address(3), call.length(3));
        if (by == null || !by.isFinite()) {
            throw new CommandException(by == null ? Errors.NOT_A_FLOAT : Errors.IS_NAN_OR_INFINITY);
        }
        Collection hash = HashCommands.write(call);
        boolean isNew = hash.isEmpty();
        long entry = hash.find(call.address(2), call.length(2));
        LongDouble before =
                entry == 0 ? LongDouble.of(0) : LongDouble.parse(hash.value(entry), hash.valueLength(entry));
        if (before == null) {
            throw new CommandException(Errors.HASH_VALUE_NOT_A_FLOAT);
        }
        LongDouble after = before.plus(by);
        if (!after.isFinite()) {
            throw new CommandException(Errors.NAN_OR_INFINITY);
        }
        byte[] text = after.toBytes();
        Memory.copy(text, 0, call.scratch(), text.length);
        hash.update(entry, call.address(2), call.length(2), call.scratch(), text.length);
        call.reply().bulk(text);
        if (isNew) {
            Origins.builtHash(call);
        }
    }
}
