package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Origins;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.text.LongDouble;
import dev.torc.protocol.text.Numbers;
import dev.torc.settings.KeyspaceEventsSetting;
import dev.torc.store.Origin;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/**
 * INCREX: a counter with bounds and an expiry. It replies with the new value and with what was added: nothing, if the
 * value would leave its bounds.
 */
final class BoundedCounter {
    private static final ErrorReply OVERFLOW = ErrorReply.of("ERR applied increment would overflow");
    private static final ErrorReply INFINITE_VALUE = ErrorReply.of("ERR value cannot be Infinity");

    private BoundedCounter() {}

    static void increment(Call call) {
        CounterOptions options = new CounterOptions();
        options.parse(call);
        long record = call.findStringToModify(call.key());
        if (options.isFloat) {
            addFloat(call, options, record);
        } else {
            addInteger(call, options, record);
        }
    }

    private static void addInteger(Call call, CounterOptions options, long record) {
        long before = Counters.integer(record);
        if (!options.allows(record != 0)) {
            replyIntegers(call, before, 0);
            return;
        }
        long after = before + options.by;
        boolean overflows = ((before ^ after) & (options.by ^ after)) < 0;
        boolean isAbove = overflows ? options.by > 0 : after > options.most;
        if (isAbove || overflows || after < options.least) {
            if (!options.saturates) {
                replyIntegers(call, before, 0);
                return;
            }
            after = isAbove ? options.most : options.least;
        }
        long added = after - before;
        if (((after ^ before) & (after ^ added)) < 0) {
            throw new CommandException(OVERFLOW);
        }
        store(call, options, record, 0, Numbers.putLong(call.scratch(), after));
        replyIntegers(call, after, added);
    }

    private static void replyIntegers(Call call, long value, long added) {
        call.reply().array(2);
        call.reply().integer(value);
        call.reply().integer(added);
    }

    private static void addFloat(Call call, CounterOptions options, long record) {
        LongDouble before = Counters.number(record);
        if (!before.isFinite()) {
            throw new CommandException(INFINITE_VALUE);
        }
        if (!options.allows(record != 0)) {
            replyFloats(call, before, LongDouble.of(0));
            return;
        }
        LongDouble after = before.plus(options.byFloat);
        boolean isAbove = after.compareTo(options.mostFloat) > 0;
        if (isAbove || after.compareTo(options.leastFloat) < 0) {
            if (!options.saturates) {
                replyFloats(call, before, LongDouble.of(0));
                return;
            }
            after = isAbove ? options.mostFloat : options.leastFloat;
        }
        LongDouble added = after.plus(before.times(-1));
        if (!added.isFinite()) {
            throw new CommandException(OVERFLOW);
        }
        byte[] text = after.toBytes();
        Memory.copy(text, 0, call.scratch(), text.length);
        store(call, options, record, Record.EMBEDDED, text.length);
        replyFloats(call, after, added);
    }

    private static void replyFloats(Call call, LongDouble value, LongDouble added) {
        call.reply().array(2);
        call.reply().doubleText(value.toString());
        call.reply().doubleText(added.toString());
    }

    /** Stores the first bytes of scratch memory as the key's value, and changes its expiry. */
    private static void store(Call call, CounterOptions options, long record, int encoding, int length) {
        Key key = call.key();
        long before = record == 0 ? Record.NEVER : ProvisionalMark.clientExpireAtMs(record);
        boolean expires = options.expireAtMs != Record.NEVER && !(options.onlyFirstExpiry && before != Record.NEVER);
        if (expires && options.expireAtMs <= call.nowMs()) {
            if (call.partition(key).delete(call.db(), key)) {
                tell(call, KeyspaceEventsSetting.GENERIC, "del");
            }
            return;
        }
        boolean persists = options.persists && before != Record.NEVER;
        if (expires || persists) {
            replace(call, record, encoding, length, options.expireAtMs);
        } else {
            call.updateString(key, record, encoding, call.scratch(), length);
        }
        tell(call, KeyspaceEventsSetting.STRING, options.isFloat ? "incrbyfloat" : "incrby");
        if (expires || persists) {
            tell(call, KeyspaceEventsSetting.GENERIC, expires ? "expire" : "persist");
        }
    }

    /** Stores value and expiry as one change. What else the key has stays. */
    private static void replace(Call call, long record, int encoding, int length, long expireAtMs) {
        long extension = Origins.extension(call, record == 0 ? 0 : Record.extension(record), Origin.BUILT);
        Key key = call.key();
        long text = call.scratch();
        call.setString(key, encoding, text, length, expireAtMs, extension);
    }

    private static void tell(Call call, int ofClass, String event) {
        KeyWatch.of(call.server()).tell(call, ofClass, event, call.key());
    }
}
