package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import java.util.Locale;

/**
 * The options EX, PX, EXAT and PXAT: a time to live or a point in time, in seconds or milliseconds. Source: Redis's
 * getExpireMillisecondsOrReply.
 */
public enum ExpiryOption {
    EX(true, true),
    PX(false, true),
    EXAT(true, false),
    PXAT(false, false);

    private final String word = name().toLowerCase(Locale.ROOT);
    private final boolean seconds;
    private final boolean relative;

    ExpiryOption(boolean seconds, boolean relative) {
        this.seconds = seconds;
        this.relative = relative;
    }

    /** Returns the option's name in lower case. */
    public String word() {
        return word;
    }

    /**
     * Returns the option's value as a point in time, Unix milliseconds.
     *
     * @param at the argument with the value
     * @throws CommandException if it is not an integer, not positive, or out of range
     */
    public long expireAtMs(Call call, int at) {
        long value = call.requireInteger(at);
        if (value <= 0 || seconds && value > Long.MAX_VALUE / 1000) {
            throw invalid(call);
        }
        long ms = seconds ? value * 1000 : value;
        if (relative && ms > Long.MAX_VALUE - call.nowMs()) {
            throw invalid(call);
        }
        return relative ? ms + call.nowMs() : ms;
    }

    private static CommandException invalid(Call call) {
        return new CommandException(Errors.badExpireTime(call.spec().fullName()));
    }
}
