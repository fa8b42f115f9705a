package dev.torc.commands.data.bloom;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.protocol.text.Numbers;
import dev.torc.values.bloom.Sizing;

/**
 * The arguments of a command that creates a filter or adds to one.
 *
 * @param sizing the filter that a missing key gets
 * @param creates whether a missing key gets a filter, or an error
 * @param firstItem the argument from which on all are items
 */
record Insertion(Sizing sizing, boolean creates, int firstItem) {
    /** The arguments of BF.ADD and BF.MADD. */
    static final Insertion PLAIN = new Insertion(Sizing.DEFAULT, true, 2);

    private static final int RESERVE_OPTIONS = 4;
    private static final int RESERVE_WORDS_MAX = 7;

    /** Reads the arguments of BF.RESERVE. Like Redis, it passes over options that it does not know. */
    static Insertion ofReserve(Call call) {
        if (call.count() > RESERVE_WORDS_MAX) {
            throw call.wrongArity();
        }
        double rate = rate(call, 2, BloomErrors.RESERVE_RATE, BloomErrors.RESERVE_RATE_RANGE);
        int capacity = capacity(call, 3, BloomErrors.RESERVE_CAPACITY, BloomErrors.RESERVE_CAPACITY_RANGE);
        boolean grows = call.indexOf("nonscaling", RESERVE_OPTIONS) < 0;
        int expansion = grows ? Sizing.DEFAULT.expansion() : 0;
        int at = call.indexOf("expansion", RESERVE_OPTIONS);
        if (at == call.count() - 1) {
            throw new CommandException(BloomErrors.RESERVE_NO_EXPANSION);
        }
        if (at >= 0) {
            if (!grows && call.isInteger(at + 1) && call.integer(at + 1) != 0) {
                throw new CommandException(BloomErrors.RESERVE_CANNOT_EXPAND);
            }
            expansion = expansion(call, at + 1, BloomErrors.RESERVE_EXPANSION, BloomErrors.RESERVE_EXPANSION_RANGE);
        }
        return new Insertion(new Sizing(rate, capacity, expansion), true, call.count());
    }

    /** Reads the arguments of BF.INSERT. */
    static Insertion ofInsert(Call call) {
        double rate = Sizing.DEFAULT.rate();
        int capacity = Sizing.DEFAULT.capacity();
        int expansion = Sizing.DEFAULT.expansion();
        boolean creates = true;
        boolean grows = true;
        int i = 2;
        for (; i < call.count() && !call.is(i, "items"); i++) {
            if (call.is(i, "nocreate")) {
                creates = false;
            } else if (call.is(i, "nonscaling")) {
                grows = false;
            } else if (call.is(i, "error")) {
                i = behind(call, i);
                rate = rate(call, i, BloomErrors.INSERT_RATE, BloomErrors.INSERT_RATE);
            } else if (call.is(i, "capacity")) {
                i = behind(call, i);
                capacity = capacity(call, i, BloomErrors.INSERT_CAPACITY, BloomErrors.INSERT_CAPACITY);
            } else if (call.is(i, "expansion")) {
                i = behind(call, i);
                expansion = expansion(call, i, BloomErrors.INSERT_EXPANSION, BloomErrors.INSERT_EXPANSION);
            } else {
                throw new CommandException(BloomErrors.INSERT_UNKNOWN);
            }
        }
        return new Insertion(new Sizing(rate, capacity, grows ? expansion : 0), creates, behind(call, i));
    }

    /** Returns the position of the argument that must follow a keyword. */
    private static int behind(Call call, int keyword) {
        if (keyword + 1 >= call.count()) {
            throw call.wrongArity();
        }
        return keyword + 1;
    }

    private static double rate(Call call, int i, String noNumber, String outOfRange) {
        double rate = Numbers.parseDouble(call.address(i), call.length(i));
        if (!Sizing.isRate(rate)) {
            throw new CommandException(Double.isNaN(rate) ? noNumber : outOfRange);
        }
        return rate;
    }

    private static int capacity(Call call, int i, String noNumber, String outOfRange) {
        return integer(call, i, 1, Sizing.CAPACITY_MAX, noNumber, outOfRange);
    }

    private static int expansion(Call call, int i, String noNumber, String outOfRange) {
        return integer(call, i, 0, Sizing.EXPANSION_MAX, noNumber, outOfRange);
    }

    private static int integer(Call call, int i, int least, int most, String noNumber, String outOfRange) {
        if (!call.isInteger(i)) {
            throw new CommandException(noNumber);
        }
        return (int) Options.between(call, i, least, most, outOfRange);
    }
}
