package dev.torc.commands.data.sortedset;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Numbers;
import dev.torc.values.Collection;

/** ZADD and ZINCRBY. */
final class Scores {
    private static final int NX = 1;
    private static final int XX = 1 << 1;
    private static final int GT = 1 << 2;
    private static final int LT = 1 << 3;
    private static final int CHANGED = 1 << 4;
    private static final int INCR = 1 << 5;

    private Scores() {}

    /** @param increments true for ZINCRBY, which accepts ZADD's options, as in Redis */
    static void add(Call call, boolean increments) {
        int options = increments ? INCR : 0;
        int first = 2;
        for (int option = option(call, first); option != 0; option = option(call, first)) {
            options |= option;
            first++;
        }
        int pairs = call.count() - first;
        if (pairs == 0 || pairs % 2 != 0) {
            call.reply().error(Errors.SYNTAX);
        } else if (has(options, NX) && has(options, XX)) {
            call.reply().error(SortedSetErrors.ZADD_XX_AND_NX);
        } else if (has(options, GT) && has(options, LT) || has(options, NX) && has(options, GT | LT)) {
            call.reply().error(SortedSetErrors.ZADD_GT_LT_NX);
        } else if (has(options, INCR) && pairs > 2) {
            call.reply().error(SortedSetErrors.ZADD_INCR_ONE_PAIR);
        } else {
            requireScores(call, first);
            if (has(options, INCR)) {
                increment(call, first, options);
            } else {
                add(call, first, options);
            }
        }
    }

    private static boolean has(int options, int any) {
        return (options & any) != 0;
    }

    /** Returns the option in argument {@code i}, or 0. */
    private static int option(Call call, int i) {
        if (i >= call.count()) {
            return 0;
        }
        return call.is(i, "nx")
                ? NX
                : call.is(i, "xx")
                        ? XX
                        : call.is(i, "ch")
                                ? CHANGED
                                : call.is(i, "incr") ? INCR : call.is(i, "gt") ? GT : call.is(i, "lt") ? LT : 0;
    }

    /** Checks all scores before the first is set, so that either all are set or none. */
    private static void requireScores(Call call, int first) {
        for (int i = first; i < call.count(); i += 2) {
            if (Double.isNaN(Numbers.parseDouble(call.address(i), call.length(i)))) {
                throw new CommandException(Errors.NOT_A_FLOAT);
            }
        }
    }

    private static boolean allows(int options, double before, double after) {
        return !has(options, NX) && !(has(options, GT) && after <= before) && !(has(options, LT) && after >= before);
    }

    private static void add(Call call, int first, int options) {
        Collection set = SortedSetCommands.write(call);
        int added = 0;
        int changed = 0;
        for (int i = first; i < call.count(); i += 2) {
            double score = Numbers.parseDouble(call.address(i), call.length(i)) + 0.0; // no -0
            long entry = set.find(call.address(i + 1), call.length(i + 1));
            if (entry == 0) {
                if (!has(options, XX)) {
                    set.putFound(entry, call.address(i + 1), call.length(i + 1), score);
                    added++;
                }
            } else if (set.score(entry) != score && allows(options, set.score(entry), score)) {
                set.putFound(entry, call.address(i + 1), call.length(i + 1), score);
                changed++;
            }
        }
        call.reply().integer(has(options, CHANGED) ? added + changed : added);
    }

    /** @param first the argument with the increment; the member follows */
    private static void increment(Call call, int first, int options) {
        Collection set = SortedSetCommands.write(call);
        long entry = set.find(call.address(first + 1), call.length(first + 1));
        double by = Numbers.parseDouble(call.address(first), call.length(first));
        double before = entry == 0 ? 0 : set.score(entry);
        double after = entry == 0 ? by : before + by;
        if (entry == 0 ? has(options, XX) : has(options, NX)) {
            call.reply().nullValue();
        } else if (Double.isNaN(after)) {
            call.reply().error(SortedSetErrors.SCORE_NAN);
        } else if (entry != 0 && !allows(options, before, after)) {
            call.reply().nullValue();
        } else {
            set.putFound(entry, call.address(first + 1), call.length(first + 1), after + 0.0); // no -0
            call.reply().doubleValue(after);
        }
    }
}
