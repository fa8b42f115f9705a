package dev.torc.commands.data.string;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.feature.caching.Tags;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Extension;
import dev.torc.store.Record;

/**
 * The options of SET, GETEX and JSON.SET in a long: one bit for each given option, and in the upper half the argument
 * with the time. As in Redis, an option may be repeated, and the last of two times of one kind counts.
 */
public final class Options {
    public static final int NX = 1;
    public static final int XX = 1 << 1;
    static final int GET = 1 << 2;
    static final int KEEP_TTL = 1 << 3;
    static final int PERSIST = 1 << 4;
    static final int EX = 1 << 5;
    static final int PX = 1 << 6;
    static final int EXAT = 1 << 7;
    static final int PXAT = 1 << 8;
    static final int IFEQ = 1 << 9;
    static final int IFNE = 1 << 10;
    static final int IFDEQ = 1 << 11;
    static final int IFDNE = 1 << 12;

    private static final int TIMES = EX | PX | EXAT | PXAT;

    /** Options that decide about the key's expiry. They exclude each other. */
    private static final int LIFETIMES = TIMES | KEEP_TTL | PERSIST;

    static final int TAGS = 1 << 13;
    static final int FRESH = 1 << 14;
    static final int LEASE = 1 << 15;
    static final int KEEP_FLAGS = 1 << 16;

    /** Keeps the old value's tags and freshness where no option replaces them. No argument has this option. */
    static final int KEEP_TAGS = 1 << 17;

    public static final int FPHA = 1 << 18;
    public static final int FORMAT = 1 << 19;

    /** Options that store more than value and expiry. */
    static final int EXTENSIONS = TAGS | FRESH;

    /** Options that compare the old value with their argument. */
    static final int COMPARISONS = IFEQ | IFNE | IFDEQ | IFDNE;

    /** Options that decide whether the value is stored. They exclude each other. */
    static final int CONDITIONS = NX | XX | LEASE | COMPARISONS;

    static final int OF_SET = CONDITIONS | GET | KEEP_TTL | KEEP_FLAGS | TIMES | EXTENSIONS;
    static final int OF_MSETEX = NX | XX | KEEP_TTL | TIMES;
    static final int OF_GETEX = PERSIST | TIMES;

    /** Options of JSON.SET that concern the whole key. */
    public static final int OF_JSON_ROOT = LEASE | KEEP_TTL | TIMES | EXTENSIONS;

    public static final int OF_JSON_SET = OF_JSON_ROOT | NX | XX | FPHA | FORMAT;

    /** Returned by {@link #parse} after an error reply about tags. */
    public static final long INVALID = Long.MIN_VALUE;

    private Options() {}

    /**
     * Reads the arguments from {@code from} on.
     *
     * @param allowed the options that the command has
     * @return {@link #INVALID} if {@link Tags} has replied with an error
     */
    public static long parse(Call call, int from, int allowed) {
        int given = 0;
        int timeAt = 0;
        for (int i = from; i < call.count(); i++) {
            int option = named(call, i) & allowed;
            if (option == TAGS && !Tags.isCount(call, i + 1)) {
                return INVALID;
            }
            int width = width(call, i, option);
            if (option == 0 || (given & excludedBy(option)) != 0 || i + width > call.count()) {
                throw new CommandException(Errors.SYNTAX);
            }
            given |= option;
            if ((option & TIMES) != 0) {
                timeAt = i + 1;
            }
            i += width - 1;
        }
        return (long) timeAt << 32 | given;
    }

    /** Returns how many arguments an option has, its name included. */
    private static int width(Call call, int i, int option) {
        return option == TAGS
                ? 2 + (int) call.integer(i + 1)
                : (option & (TIMES | COMPARISONS | FRESH | LEASE | FPHA | FORMAT)) != 0 ? 2 : 1;
    }

    private static int excludedBy(int option) {
        return ((option & CONDITIONS) != 0 ? CONDITIONS : (option & LIFETIMES) != 0 ? LIFETIMES : 0) & ~option;
    }

    /** Returns where the value of an option is that {@link #parse} has found behind the required arguments. */
    public static int argumentOf(Call call, int option) {
        int at = 0;
        int i = -call.spec().arity();
        while (i < call.count()) {
            int named = named(call, i);
            if (named == option) {
                at = i + 1;
            }
            i += width(call, i, named);
        }
        return at;
    }

    /** Returns the option in argument {@code i}, or 0. */
    private static int named(Call call, int i) {
        if (call.is(i, "ex")) {
            return EX;
        }
        if (call.is(i, "px")) {
            return PX;
        }
        if (call.is(i, "nx")) {
            return NX;
        }
        if (call.is(i, "xx")) {
            return XX;
        }
        if (call.is(i, "get")) {
            return GET;
        }
        if (call.is(i, "keepttl")) {
            return KEEP_TTL;
        }
        if (call.is(i, "exat")) {
            return EXAT;
        }
        if (call.is(i, "pxat")) {
            return PXAT;
        }
        if (call.is(i, "persist")) {
            return PERSIST;
        }
        if (call.is(i, "tags")) {
            return TAGS;
        }
        if (call.is(i, "lease")) {
            return LEASE;
        }
        if (call.is(i, "keepflags")) {
            return KEEP_FLAGS;
        }
        if (call.is(i, "fpha")) {
            return FPHA;
        }
        if (call.is(i, "format")) {
            return FORMAT;
        }
        return call.is(i, "fresh") ? FRESH : comparison(call, i);
    }

    /** Returns the comparison in argument {@code i}, or 0. */
    static int comparison(Call call, int i) {
        if (call.is(i, "ifeq")) {
            return IFEQ;
        }
        if (call.is(i, "ifne")) {
            return IFNE;
        }
        if (call.is(i, "ifdeq")) {
            return IFDEQ;
        }
        return call.is(i, "ifdne") ? IFDNE : 0;
    }

    /** Returns options that also keep all of a key's attributes which they do not replace. */
    public static long keepingAttributes(long options) {
        return options | KEEP_TAGS | (has(options, TIMES) ? 0 : KEEP_TTL);
    }

    /** Whether any of these options was given. */
    public static boolean has(long options, int any) {
        return ((int) options & any) != 0;
    }

    /** Returns until when the value is fresh, Unix milliseconds. */
    static long freshUntilMs(Call call, long options) {
        long untilMs =
                has(options, FRESH) ? ExpiryOption.PX.expireAtMs(call, argumentOf(call, FRESH)) : Extension.ALWAYS;
        return untilMs < 1L << 62 ? untilMs : Extension.ALWAYS; // a later time would read as the shield's mark
    }

    /** Returns the given expiry, Unix milliseconds; {@link Record#NEVER} without one. */
    static long expireAtMs(Call call, long options) {
        if (!has(options, TIMES)) {
            return Record.NEVER;
        }
        ExpiryOption kind = has(options, EX)
                ? ExpiryOption.EX
                : has(options, PX) ? ExpiryOption.PX : has(options, EXAT) ? ExpiryOption.EXAT : ExpiryOption.PXAT;
        return kind.expireAtMs(call, (int) (options >>> 32));
    }

    /** Returns whether the options have a valid time that is over. A wrong time is no error here. */
    static boolean isPast(Call call, long options) {
        int at = (int) (options >>> 32);
        if (!has(options, EXAT | PXAT) || !call.isInteger(at)) {
            return false;
        }
        return call.integer(at) > 0 && call.integer(at) <= (has(options, EXAT) ? call.nowMs() / 1000 : call.nowMs());
    }
}
