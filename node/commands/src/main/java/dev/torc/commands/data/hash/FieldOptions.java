package dev.torc.commands.data.hash;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Record;
import java.util.List;
import java.util.Locale;

/**
 * The arguments of commands that give fields a time: options, and {@code FIELDS} with the number of fields and these,
 * in any order.
 */
final class FieldOptions {
    /** Redis keeps times in 46 bits. */
    private static final long TIME_MAX = (1L << 46) - 1;

    private static final List<String> TIMES = List.of("ex", "px", "exat", "pxat");

    /** The condition, in lower case; empty for none. */
    String condition = "";

    /** Valkey's condition of HSETEX on the hash itself: "nx", "xx", or empty for none. */
    String keyCondition = "";

    /** When fields shall expire, Unix milliseconds, or {@link Record#NEVER}. */
    long expireAtMs = Record.NEVER;

    /** Whether PERSIST or KEEPTTL was given. */
    boolean keeps;

    /** The first field's argument, and how many there are. */
    int first;

    int count;

    private boolean hasTime;

    /**
     * Reads the arguments of HGETEX or HSETEX from 2 on.
     *
     * @param other the option beside those with a time
     * @param conditions that exclude each other
     * @param width arguments for each field
     */
    void parse(Call call, String other, List<String> conditions, int width) {
        int i = 2;
        while (i < call.count()) {
            int time = indexOf(call, i, TIMES);
            int found = indexOf(call, i, conditions);
            if (call.is(i, "fields")) {
                parseFields(call, i, width, HashErrors.TOO_FEW_ARGUMENTS, HashErrors.BAD_FIELDS_NUMBER);
                i = first + count * width;
            } else if (time >= 0 || call.is(i, other)) {
                if (hasTime || time >= 0 && i + 1 == call.count()) {
                    throw new CommandException(HashErrors.severalTimes(other.toUpperCase(Locale.ROOT)));
                }
                hasTime = true;
                keeps = time < 0;
                expireAtMs = time < 0 ? Record.NEVER : timeMs(call, i + 1, time % 2 == 0, time < 2);
                i += time < 0 ? 1 : 2;
            } else if (!conditions.isEmpty() && (call.is(i, "nx") || call.is(i, "xx"))) {
                if (!keyCondition.isEmpty() && !call.is(i, keyCondition)) {
                    throw new CommandException(Errors.SYNTAX);
                }
                keyCondition = call.is(i++, "nx") ? "nx" : "xx";
            } else if (found >= 0) {
                if (!condition.isEmpty()) {
                    throw new CommandException(HashErrors.FNX_AND_FXX);
                }
                condition = conditions.get(found);
                i++;
            } else {
                throw new CommandException(HashErrors.unknownArgument(call.textToZero(i)));
            }
        }
        requireFields();
    }

    /** Reads the arguments of HEXPIRE and the like behind the time. */
    void parseConditions(Call call, List<String> conditions) {
        int i = 3;
        while (i < call.count()) {
            int found = indexOf(call, i, conditions);
            if (call.is(i, "fields")) {
                if (count > 0) {
                    throw new CommandException(HashErrors.SEVERAL_FIELDS);
                }
                parseFields(call, i, 1, HashErrors.FIELDS_WITHOUT_FIELD, HashErrors.FIELDS_NUMBER_NOT_ABOVE_0);
                i = first + count;
            } else if (found >= 0) {
                if (!condition.isEmpty() && !condition.equals(conditions.get(found))) {
                    throw new CommandException(HashErrors.SEVERAL_CONDITIONS);
                }
                condition = conditions.get(found);
                i++;
            } else {
                throw new CommandException(HashErrors.unknownArgument(call.textToZero(i)));
            }
        }
        requireFields();
    }

    private void requireFields() {
        if (count == 0) {
            throw new CommandException(HashErrors.NO_FIELDS);
        }
    }

    private void parseFields(Call call, int at, int width, ErrorReply incomplete, ErrorReply badNumber) {
        if (at + 2 >= call.count()) {
            throw new CommandException(incomplete);
        }
        count = (int) Options.between(call, at + 1, 1, Integer.MAX_VALUE, badNumber);
        first = at + 2;
        if ((long) count * width > call.count() - first) {
            throw new CommandException(HashErrors.TOO_FEW_ARGUMENTS);
        }
    }

    private static int indexOf(Call call, int i, List<String> words) {
        for (int word = 0; word < words.size(); word++) {
            if (call.is(i, words.get(word))) {
                return word;
            }
        }
        return -1;
    }

    /**
     * Returns a time among the arguments as Unix milliseconds.
     *
     * @param seconds whether it is in seconds, not milliseconds
     * @param relative whether it counts from now on
     */
    static long timeMs(Call call, int at, boolean seconds, boolean relative) {
        long value = Options.requireAtLeast(call, at, 0, HashErrors.NEGATIVE_TIME);
        long most = TIME_MAX - (relative ? call.nowMs() : 0);
        if (value > (seconds ? most / 1000 : most)) {
            throw new CommandException(Errors.badExpireTime(call.spec().fullName()));
        }
        return (seconds ? value * 1000 : value) + (relative ? call.nowMs() : 0);
    }
}
