package dev.torc.commands.call;

import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.LongDouble;
import dev.torc.protocol.text.Numbers;
import java.util.Locale;

/**
 * Reads numbers and words among a command's arguments. Each method throws a {@link CommandException} for a wrong one.
 */
public final class Options {
    private Options() {}

    /** Returns the 64-bit integer whose text is at an address. */
    public static long integer(long digits, int length, ErrorReply error) {
        long value = Numbers.parseLong(digits, length);
        if (value == Numbers.INVALID && !Numbers.isLong(digits, length)) {
            throw new CommandException(error);
        }
        return value;
    }

    /** Returns argument {@code i}, a 64-bit integer. */
    public static long integer(Call call, int i, String error) {
        return between(call, i, Long.MIN_VALUE, Long.MAX_VALUE, error);
    }

    /** Returns argument {@code i}, an integer of at least 0. */
    public static long positive(Call call, int i) {
        return atLeast(call, i, 0, Errors.NOT_POSITIVE);
    }

    /** Returns argument {@code i}, an integer of at least {@code least}. */
    public static long atLeast(Call call, int i, int least, ErrorReply error) {
        return between(call, i, least, Long.MAX_VALUE, error);
    }

    /** Returns argument {@code i}, an integer from {@code least} to {@code most} inclusive. */
    public static long between(Call call, int i, long least, long most, String error) {
        long value = call.integer(i);
        if (value < least || value > most || value == Numbers.INVALID && !call.isInteger(i)) {
            throw new CommandException(error);
        }
        return value;
    }

    public static long between(Call call, int i, long least, long most, ErrorReply error) {
        return between(call, i, least, most, error.text());
    }

    /** Like {@link #atLeast}, but a non-integer fails with the generic error of {@link Call#requireInteger}. */
    public static long requireAtLeast(Call call, int i, long least, ErrorReply tooSmall) {
        long value = call.requireInteger(i);
        if (value < least) {
            throw new CommandException(tooSmall);
        }
        return value;
    }

    /**
     * Returns the value of the option COUNT at argument {@code i}, or 1 without it. No other option may stand there.
     */
    public static long countOption(Call call, int i) {
        if (i == call.count()) {
            return 1;
        }
        if (i + 1 == call.count() || !call.is(i, "count")) {
            throw new CommandException(Errors.SYNTAX);
        }
        long count = atLeast(call, i + 1, 1, Errors.COUNT_NOT_POSITIVE);
        if (i + 2 < call.count()) {
            throw new CommandException(Errors.SYNTAX);
        }
        return count;
    }

    /**
     * Reads argument {@code i} as a timeout in seconds with fractions.
     *
     * @return milliseconds, rounded up; 0 for no timeout
     */
    public static long timeoutMs(Call call, int i) {
        if (call.isInteger(i) && call.integer(i) >= 0 && call.integer(i) <= Integer.MAX_VALUE) {
            return call.integer(i) * 1000;
        }
        LongDouble seconds = LongDouble.parse(call.address(i), call.length(i));
        if (seconds == null) {
            throw new CommandException(Errors.TIMEOUT_NOT_A_FLOAT);
        }
        long ms = seconds.times(1000).ceiling();
        if (ms < 0) {
            boolean isTooLong = seconds.compareTo(LongDouble.of(0)) > 0;
            throw new CommandException(isTooLong ? Errors.TIMEOUT_OUT_OF_RANGE : Errors.TIMEOUT_NEGATIVE);
        }
        if (ms > Long.MAX_VALUE - call.nowMs()) {
            throw new CommandException(Errors.TIMEOUT_OUT_OF_RANGE);
        }
        return ms;
    }

    /** Returns argument {@code i}, a timeout in whole milliseconds; 0 for no timeout. */
    public static long integerTimeoutMs(Call call, int i) {
        if (!call.isInteger(i)) {
            throw new CommandException(Errors.TIMEOUT_NOT_AN_INTEGER);
        }
        long ms = atLeast(call, i, 0, Errors.TIMEOUT_NEGATIVE);
        if (ms > Long.MAX_VALUE - call.nowMs()) {
            throw new CommandException(Errors.TIMEOUT_OUT_OF_RANGE);
        }
        return ms;
    }

    /** Returns the constant whose name is argument {@code i}, in any case. */
    public static <E extends Enum<E>> E oneOf(Call call, int i, E[] constants, ErrorReply error) {
        for (E constant : constants) {
            if (call.is(i, constant.name().toLowerCase(Locale.ROOT))) {
                return constant;
            }
        }
        throw new CommandException(error);
    }
}
