package dev.torc.values;

import dev.torc.memory.Memory;

/**
 * Scores of 4 bytes instead of 8. A packed sorted set has them until it gets a score that is no integer of 32 bits.
 * They never leave the process: the journal and replicas get doubles, which every version reads.
 *
 * <p>Parameters named {@code set} are addresses of a sorted set's first byte.
 */
public final class ShortScores {
    static final EntryForm FORM = new EntryForm(Integer.BYTES, false);

    private static final EntryForm DOUBLES = Kind.SORTED_SET.form;

    private ShortScores() {}

    /** Returns whether a sorted set has short scores. */
    public static boolean areIn(long set) {
        return !CollectionHead.isLarge(set) && (Memory.getInt(set) & CollectionHead.SHORT_SCORES) != 0;
    }

    /** Returns whether a score is an integer of 32 bits. -0 is none. */
    static boolean canHold(double score) {
        return Double.compare((int) score, score) == 0;
    }

    /** Returns whether a packed sorted set has doubles that could all be short. */
    public static boolean wouldFit(long set, int length) {
        if (areIn(set)) {
            return false;
        }
        for (long at = set + CollectionHead.PACKED; at < set + length; at += DOUBLES.size(at)) {
            if (!canHold(DOUBLES.score(at))) {
                return false;
            }
        }
        return true;
    }

    /** Returns how many bytes fewer a packed sorted set takes with short scores than with doubles. */
    public static int savedBytes(long set) {
        return CollectionHead.count(Kind.SORTED_SET, set) * (DOUBLES.scoreBytes() - FORM.scoreBytes());
    }

    /** Copies a sorted set for which {@link #wouldFit} is true. The copy has short scores. */
    public static void shorten(long set, long to) {
        convert(set, DOUBLES, to, FORM);
    }

    /** Copies a sorted set that has short scores. The copy has doubles. */
    public static void widen(long set, long to) {
        convert(set, FORM, to, DOUBLES);
    }

    private static void convert(long set, EntryForm before, long copy, EntryForm after) {
        int count = CollectionHead.count(Kind.SORTED_SET, set);
        CollectionHead.write(copy, count, false, after);
        long from = set + CollectionHead.PACKED;
        long to = copy + CollectionHead.PACKED;
        for (int i = 0; i < count; i++) {
            after.write(to, before.score(from), before.name(from), before.nameCode(from), 0, 0);
            from += before.size(from);
            to += after.size(to);
        }
    }
}
