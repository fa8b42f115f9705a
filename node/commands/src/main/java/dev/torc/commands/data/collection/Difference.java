package dev.torc.commands.data.collection;

import dev.torc.values.Collection;
import dev.torc.values.CollectionBuilder;
import dev.torc.values.CollectionCursor;

/**
 * The members of a first set that no other set has, for SDIFF and ZDIFF. Each member is sought in all other sets. If
 * these are many and small, the first set is copied instead, and their members are removed from the copy.
 */
public final class Difference {
    /** Adding or removing a member costs about as much as so many searches. */
    private static final int SEARCHES_A_CHANGE = 8;

    private Difference() {}

    /** Returns about how many members the operation visits. */
    public static long work(Collection[] sets) {
        return Math.min(searches(sets), SEARCHES_A_CHANGE * members(sets));
    }

    private static long searches(Collection[] sets) {
        return (long) sets[0].count() * Math.max(1, sets.length - 1);
    }

    private static long members(Collection[] sets) {
        long members = 0;
        for (Collection set : sets) {
            members += set.count();
        }
        return members;
    }

    /** @param add adds an entry of the first set to {@code builder}, which is empty at first */
    public static void collect(Collection[] sets, CollectionBuilder builder, CollectionCursor.Visitor add) {
        boolean removes = work(sets) < searches(sets);
        Collection first = sets[0];
        for (int i = first.next(0); i >= 0; i = first.next(i + 1)) {
            long entry = first.entry(i);
            if (removes || !isInOthers(sets, entry)) {
                add.visit(entry);
            }
        }
        Collection result = builder.end();
        for (int k = 1; removes && k < sets.length && !result.isEmpty(); k++) {
            Collection other = sets[k];
            for (int i = other.next(0); i >= 0; i = other.next(i + 1)) {
                long entry = other.entry(i);
                result.remove(other.name(entry), other.nameLength(entry));
            }
        }
    }

    private static boolean isInOthers(Collection[] sets, long entry) {
        for (int k = 1; k < sets.length; k++) {
            if (sets[k].contains(sets[0].name(entry), sets[0].nameLength(entry))) {
                return true;
            }
        }
        return false;
    }
}
