package dev.torc.commands.call.spec;

import dev.torc.memory.Memory;
import org.jspecify.annotations.Nullable;

/**
 * Tells the options of SORT and SORT_RO from their values, which may be named like options. Rights, locks and the
 * handler all step through a command with {@link #next}.
 */
public final class SortOptions {
    /** The argument with the first option. */
    public static final int FIRST = 2;

    private SortOptions() {}

    /** Returns where the option after that in argument {@code i} begins. It is beyond the end if values are missing. */
    public static int next(Arguments args, int i) {
        if (args.is(i, "limit")) {
            return i + 3;
        }
        return args.is(i, "by") || args.is(i, "get") || args.is(i, "store") ? i + 2 : i + 1;
    }

    /** Returns the argument with the key of the last STORE, or 0. */
    static int destination(Arguments args) {
        int destination = 0;
        for (int i = FIRST; i + 1 < args.count(); i = next(args, i)) {
            destination = args.is(i, "store") ? i + 1 : destination;
        }
        return destination;
    }

    /** Returns the name of the first option that needs the right to read all keys, or null. */
    public static @Nullable String firstWithPattern(Arguments args) {
        for (int i = FIRST; i + 1 < args.count(); i = next(args, i)) {
            if (args.is(i, "get")) {
                return "GET";
            }
            if (args.is(i, "by") && star(args, i + 1) >= 0) {
                return "BY";
            }
        }
        return null;
    }

    /** Whether a pattern leads to keys that no argument names. */
    public static boolean leadToOtherKeys(Arguments args) {
        for (int i = FIRST; i + 1 < args.count(); i = next(args, i)) {
            if ((args.is(i, "by") || args.is(i, "get")) && star(args, i + 1) >= 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns where the pattern in argument {@code i} has its star, or -1. As in Redis, a zero byte ends the search.
     */
    public static int star(Arguments args, int i) {
        for (int at = 0; at < args.length(i); at++) {
            byte character = Memory.getByte(args.address(i) + at);
            if (character == '*' || character == 0) {
                return character == 0 ? -1 : at;
            }
        }
        return -1;
    }
}
