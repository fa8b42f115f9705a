package dev.torc.commands.call;

import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.LongDouble;

/** Reads numbers among the arguments of commands on collections. */
public final class Options {
    /** Returned after an error reply. No valid count is negative. */
    public static final long INVALID = -1;

    private Options() {}

    /** Returns argument {@code i}, an integer of at least 0, or {@link #INVALID}. */
    public static long positive(Call call, int i) {
        return atLeast(call, i, 0, Errors.NOT_POSITIVE);
    }

    /** Returns argument {@code i}, an integer of at least {@code least}, or {@link #INVALID} after the given error. */
    public static long atLeast(Call call, int i, int least, ErrorReply error) {
        if (!call.isInteger(i) || call.integer(i) < least) {
            call.reply().error(error);
            return INVALID;
        }
        return call.integer(i);
    }

    /**
     * Returns the value of the option COUNT at argument {@code i}, or 1 without it. No other option may stand there.
     */
    public static long countOption(Call call, int i) {
        if (i == call.count()) {
            return 1;
        }
        if (i + 1 == call.count() || !call.is(i, "count")) {
            call.reply().error(Errors.SYNTAX);
            return INVALID;
        }
        long count = atLeast(call, i + 1, 1, Errors.COUNT_NOT_POSITIVE);
        if (count != INVALID && i + 2 < call.count()) {
            call.reply().error(Errors.SYNTAX);
            return INVALID;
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
            call.reply().error(Errors.TIMEOUT_NOT_A_FLOAT);
            return INVALID;
        }
        long ms = seconds.times(1000).ceiling();
        if (ms < 0) {
            boolean isTooLong = seconds.compareTo(LongDouble.of(0)) > 0;
            call.reply().error(isTooLong ? Errors.TIMEOUT_OUT_OF_RANGE : Errors.TIMEOUT_NEGATIVE);
            return INVALID;
        }
        if (ms > Long.MAX_VALUE - call.nowMs()) {
            call.reply().error(Errors.TIMEOUT_OUT_OF_RANGE);
            return INVALID;
        }
        return ms;
    }

    /** Whether the arguments {@code i} and {@code i + 1} are integers; otherwise replies with an error. */
    public static boolean areIntegers(Call call, int i) {
        if (call.isInteger(i) && call.isInteger(i + 1)) {
            return true;
        }
        call.reply().error(Errors.NOT_AN_INTEGER);
        return false;
    }
}
