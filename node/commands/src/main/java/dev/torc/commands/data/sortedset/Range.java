package dev.torc.commands.data.sortedset;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.data.sortedset.RangeCommand.By;
import dev.torc.protocol.text.Numbers;
import dev.torc.values.Bytes;
import dev.torc.values.Collection;

/**
 * A range of a sorted set, given by two arguments: ranks, scores or names. {@link #in} finds its positions in a set.
 */
final class Range {
    /**
     * Packed sets up to this size are searched one by one. Names are then found as in Redis, also in sets with
     * different scores.
     */
    private static final int SEARCHED = 128;

    private final Call call;
    private final By by;
    private final int min;
    private final int max;
    private double least;
    private double most;
    private final boolean excludesLeast;
    private final boolean excludesMost;

    /** The first position. It is greater than {@link #last} if the range is empty. */
    private int first;

    private int last;

    /** Reads the two arguments. */
    Range(Call call, By by, int min, int max) {
        this.call = call;
        this.by = by;
        this.min = min;
        this.max = max;
        excludesLeast = call.startsWith(min, '(');
        excludesMost = call.startsWith(max, '(');
        switch (by) {
            case RANK -> {
                call.requireInteger(min);
                call.requireInteger(max);
            }
            case SCORE -> {
                least = number(min, excludesLeast);
                most = number(max, excludesMost);
                if (Double.isNaN(least) || Double.isNaN(most)) {
                    throw new CommandException(SortedSetErrors.NOT_A_SCORE_RANGE);
                }
            }
            case LEX -> {
                if (!isName(min) || !isName(max)) {
                    throw new CommandException(SortedSetErrors.NOT_A_LEX_RANGE);
                }
            }
        }
    }

    /**
     * Reads a number as C's {@code strtod} does. What {@link Numbers} refuses is too large, too small, empty, or begins
     * with spaces.
     */
    private double number(int i, boolean excluded) {
        int skipped = excluded ? 1 : 0;
        double simple = Numbers.parseDouble(call.address(i) + skipped, call.length(i) - skipped);
        if (!Double.isNaN(simple)) {
            return simple;
        }
        String text = call.textToZero(i).substring(skipped);
        String digits = text.replaceFirst("^[ \\t-\\r]+", "");
        if (text.isEmpty()) {
            return 0;
        }
        double stripped = Numbers.parseDouble(digits);
        boolean isDecimal = digits.matches("[+-]?(\\d++\\.?\\d*+|\\.\\d+)([eE][+-]?\\d+)?");
        return Double.isNaN(stripped) && isDecimal ? Double.parseDouble(digits) : stripped;
    }

    private boolean isName(int i) {
        boolean isInfinite = call.startsWith(i, '-') || call.startsWith(i, '+');
        return isInfinite ? call.length(i) == 1 : call.startsWith(i, '(') || call.startsWith(i, '[');
    }

    /**
     * Finds the range's positions in a set.
     *
     * @param reverse whether the command walks from the end. Redis then searches a packed set from there too
     */
    Range in(Collection set, boolean reverse) {
        switch (by) {
            case RANK -> byRank(set.count());
            case SCORE -> {
                first = set.countBelow(least, excludesLeast);
                last = set.countBelow(most, !excludesMost) - 1;
            }
            case LEX -> byName(set, reverse);
        }
        return this;
    }

    private void byRank(int size) {
        long from = call.integer(min);
        long to = call.integer(max);
        first = (int) Math.clamp(from < 0 ? from + size : from, 0, (long) size);
        last = (int) Math.clamp(to < 0 ? to + size : to, -1, size - 1L);
    }

    /**
     * Compares a member with argument {@code i}. Returns a number below 0 if the member comes first, and 0 if they are
     * equal.
     */
    private int compare(Collection set, int position, int i) {
        if (call.length(i) == 1 && !call.startsWith(i, '(') && !call.startsWith(i, '[')) {
            return call.startsWith(i, '-') ? 1 : -1;
        }
        long entry = set.entry(position);
        return Bytes.compare(set.name(entry), set.nameLength(entry), call.address(i) + 1, call.length(i) - 1);
    }

    private boolean isFromLeast(Collection set, int position) {
        int order = compare(set, position, min);
        return order > 0 || order == 0 && !excludesLeast;
    }

    private boolean isUpToMost(Collection set, int position) {
        int order = compare(set, position, max);
        return order < 0 || order == 0 && !excludesMost;
    }

    private void byName(Collection set, boolean reverse) {
        int size = set.count();
        first = 0;
        last = -1;
        if (size == 0 || isReversed() || !isFromLeast(set, size - 1) || !isUpToMost(set, 0)) {
            return;
        }
        if (size <= SEARCHED && reverse) {
            last = size - 1;
            while (!isUpToMost(set, last)) {
                last--;
            }
            first = last + 1;
            while (first > 0 && isFromLeast(set, first - 1)) {
                first--;
            }
            return;
        }
        if (size <= SEARCHED) {
            while (!isFromLeast(set, first)) {
                first++;
            }
            last = first - 1;
            while (last + 1 < size && isUpToMost(set, last + 1)) {
                last++;
            }
            return;
        }
        double score = set.score(set.entry(0));
        if (score == set.score(set.entry(size - 1))) { // as the commands expect, so the set's own order applies
            first = call.startsWith(min, '-') ? 0 : countBefore(set, score, min, excludesLeast);
            last = (call.startsWith(max, '+') ? size : countBefore(set, score, max, !excludesMost)) - 1;
            return;
        }
        int high = size;
        while (first < high) {
            int middle = (first + high) >>> 1;
            if (isFromLeast(set, middle)) {
                high = middle;
            } else {
                first = middle + 1;
            }
        }
        int low = first;
        high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isUpToMost(set, middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        last = low - 1;
    }

    /** Returns how many members come before the name in argument {@code i}, or equal it if {@code inclusive}. */
    private int countBefore(Collection set, double score, int i, boolean inclusive) {
        int before = set.rank(score, call.address(i) + 1, call.length(i) - 1);
        return inclusive && set.contains(call.address(i) + 1, call.length(i) - 1) ? before + 1 : before;
    }

    /** Whether the least name comes behind the greatest, so that the range is empty. */
    private boolean isReversed() {
        if (call.startsWith(min, '-') || call.startsWith(max, '+')) {
            return call.startsWith(min, '+') && !call.startsWith(max, '+');
        }
        if (call.startsWith(min, '+') || call.startsWith(max, '-')) {
            return true;
        }
        int order =
                Bytes.compare(call.address(min) + 1, call.length(min) - 1, call.address(max) + 1, call.length(max) - 1);
        return order > 0 || order == 0 && (excludesLeast || excludesMost);
    }

    int first() {
        return first;
    }

    int size() {
        return Math.max(0, last - first + 1);
    }
}
