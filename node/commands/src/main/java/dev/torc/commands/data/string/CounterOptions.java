package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.LongDouble;
import dev.torc.store.Record;
import org.jspecify.annotations.Nullable;

/** The options of INCREX. Each may be given once. */
final class CounterOptions {
    private static final ErrorReply INFINITE_INCREMENT = ErrorReply.of("ERR BYFLOAT increment cannot be Infinity");
    private static final ErrorReply BOUNDS = ErrorReply.of("ERR LBOUND can't be greater than UBOUND");
    private static final ErrorReply ENX_ALONE = ErrorReply.of("ERR ENX flag requires an expiration");

    boolean isFloat;
    long by = 1;
    long least = Long.MIN_VALUE;
    long most = Long.MAX_VALUE;

    /** The same numbers of a counter with fractions. */
    LongDouble byFloat = LongDouble.of(0);

    LongDouble leastFloat = LongDouble.MAX.times(-1);
    LongDouble mostFloat = LongDouble.MAX;

    /** Whether a value beyond a bound becomes the bound. */
    boolean saturates;

    /** Unix milliseconds, or {@link Record#NEVER}. */
    long expireAtMs = Record.NEVER;

    boolean persists;

    /** Whether a key that has an expiry keeps it. */
    boolean onlyFirstExpiry;

    /** Whether a key that there is stays as it is (NX), or a missing one stays missing (XX). */
    private boolean onlyNew;

    private boolean onlyOld;
    private int byAt;
    private int leastAt;
    private int mostAt;
    private int timeAt;
    private @Nullable ExpiryOption time;

    void parse(Call call) {
        for (int i = 2; i < call.count(); i++) {
            int width = parse(call, i);
            if (width == 0 || i + width > call.count()) {
                throw new CommandException(Errors.SYNTAX);
            }
            i += width - 1;
        }
        if (persists && onlyFirstExpiry) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (isFloat) {
            readFloats(call);
        } else {
            readIntegers(call);
        }
        readTime(call);
    }

    /** Whether NX or XX allows a change. */
    boolean allows(boolean exists) {
        return exists ? !onlyNew : !onlyOld;
    }

    /** Notes the option at an argument; returns how many arguments it has, or 0 if it may not stand there. */
    private int parse(Call call, int i) {
        if ((call.is(i, "byint") || call.is(i, "byfloat")) && byAt == 0) {
            byAt = i + 1;
            isFloat = call.is(i, "byfloat");
            return 2;
        }
        if (call.is(i, "lbound") && leastAt == 0) {
            leastAt = i + 1;
            return 2;
        }
        if (call.is(i, "ubound") && mostAt == 0) {
            mostAt = i + 1;
            return 2;
        }
        if (call.is(i, "saturate") && !saturates) {
            saturates = true;
            return 1;
        }
        if ((call.is(i, "nx") || call.is(i, "xx")) && !onlyNew && !onlyOld) {
            onlyNew = call.is(i, "nx");
            onlyOld = !onlyNew;
            return 1;
        }
        if (call.is(i, "enx") && !onlyFirstExpiry) {
            onlyFirstExpiry = true;
            return 1;
        }
        if (time != null || persists) {
            return 0;
        }
        if (call.is(i, "persist")) {
            persists = true;
            return 1;
        }
        for (ExpiryOption option : ExpiryOption.values()) {
            if (call.is(i, option.word())) {
                time = option;
                timeAt = i + 1;
                return 2;
            }
        }
        return 0;
    }

    private void readIntegers(Call call) {
        by = integer(call, byAt, by, "Increment");
        least = integer(call, leastAt, least, "LBOUND");
        most = integer(call, mostAt, most, "UBOUND");
        if (least > most) {
            throw new CommandException(BOUNDS);
        }
    }

    private static long integer(Call call, int at, long without, String name) {
        if (at != 0 && !call.isInteger(at)) {
            throw new CommandException("ERR " + name + " is not an integer or out of range");
        }
        return at == 0 ? without : call.integer(at);
    }

    private void readFloats(Call call) {
        byFloat = number(call, byAt, byFloat, "Increment");
        if (!byFloat.isFinite()) {
            throw new CommandException(INFINITE_INCREMENT);
        }
        leastFloat = number(call, leastAt, leastFloat, "LBOUND");
        LongDouble high = number(call, mostAt, mostFloat, "UBOUND");
        mostFloat = high.isFinite() ? high : LongDouble.MAX;
        if (leastFloat.compareTo(high) > 0) {
            throw new CommandException(BOUNDS);
        }
    }

    private static LongDouble number(Call call, int at, LongDouble without, String name) {
        LongDouble number = at == 0 ? without : LongDouble.parse(call.address(at), call.length(at));
        if (number == null) {
            throw new CommandException("ERR " + name + " is not a valid float");
        }
        return number;
    }

    private void readTime(Call call) {
        if (time != null) {
            expireAtMs = time.expireAtMs(call, timeAt);
        } else if (onlyFirstExpiry) {
            throw new CommandException(ENX_ALONE);
        }
    }
}
