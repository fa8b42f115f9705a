package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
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

    /** Returns false after an error reply. */
    boolean parse(Call call) {
        for (int i = 2; i < call.count(); i++) {
            int width = parse(call, i);
            if (width == 0 || i + width > call.count()) {
                call.reply().error(Errors.SYNTAX);
                return false;
            }
            i += width - 1;
        }
        if (persists && onlyFirstExpiry) {
            call.reply().error(Errors.SYNTAX);
            return false;
        }
        return (isFloat ? readFloats(call) : readIntegers(call)) && readTime(call);
    }

    /** Whether NX or XX allows a change. */
    boolean allows(boolean exists) {
        return exists ? !onlyNew : !onlyOld;
    }

    /** Notes the option at an argument; returns how many arguments it has, or 0 if it may not stand there. */
    private int parse(Call call, int i) {
        if (call.is(i, "byint") || call.is(i, "byfloat")) {
            boolean isFirst = byAt == 0;
            byAt = i + 1;
            isFloat = call.is(i, "byfloat");
            return isFirst ? 2 : 0;
        }
        if (call.is(i, "lbound")) {
            boolean isFirst = leastAt == 0;
            leastAt = i + 1;
            return isFirst ? 2 : 0;
        }
        if (call.is(i, "ubound")) {
            boolean isFirst = mostAt == 0;
            mostAt = i + 1;
            return isFirst ? 2 : 0;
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

    private boolean readIntegers(Call call) {
        String wrong = !isGood(call, byAt)
                ? "Increment"
                : !isGood(call, leastAt) ? "LBOUND" : isGood(call, mostAt) ? "" : "UBOUND";
        if (!wrong.isEmpty()) {
            call.reply().error("ERR " + wrong + " is not an integer or out of range");
            return false;
        }
        by = byAt == 0 ? by : call.integer(byAt);
        least = leastAt == 0 ? least : call.integer(leastAt);
        most = mostAt == 0 ? most : call.integer(mostAt);
        return areBounds(call, least <= most);
    }

    private static boolean isGood(Call call, int at) {
        return at == 0 || call.isInteger(at);
    }

    private boolean readFloats(Call call) {
        LongDouble given = number(call, byAt, byFloat, "Increment");
        if (given != null && !given.isFinite()) {
            call.reply().error(INFINITE_INCREMENT);
            return false;
        }
        LongDouble low = given == null ? null : number(call, leastAt, leastFloat, "LBOUND");
        LongDouble high = low == null ? null : number(call, mostAt, mostFloat, "UBOUND");
        if (given == null || low == null || high == null) {
            return false;
        }
        byFloat = given;
        leastFloat = low;
        mostFloat = high.isFinite() ? high : LongDouble.MAX;
        return areBounds(call, low.compareTo(high) <= 0);
    }

    private static @Nullable LongDouble number(Call call, int at, LongDouble without, String name) {
        LongDouble number = at == 0 ? without : LongDouble.parse(call.address(at), call.length(at));
        if (number == null) {
            call.reply().error("ERR " + name + " is not a valid float");
        }
        return number;
    }

    private static boolean areBounds(Call call, boolean inOrder) {
        if (!inOrder) {
            call.reply().error(BOUNDS);
        }
        return inOrder;
    }

    private boolean readTime(Call call) {
        ExpiryOption given = time;
        if (given == null) {
            if (onlyFirstExpiry) {
                call.reply().error(ENX_ALONE);
            }
            return !onlyFirstExpiry;
        }
        expireAtMs = given.expireAtMs(call, timeAt);
        return expireAtMs != ExpiryOption.INVALID;
    }
}
