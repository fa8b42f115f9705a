package dev.torc.commands.data.collection;

import dev.torc.protocol.text.Numbers;
import dev.torc.values.Collection;
import java.util.Comparator;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** Programs rely on ascending order in Redis's small sets of integers. A packed set has it, a tree is sorted here. */
public final class SetOrder {
    /** Up to so many integers ascend by Redis's default settings. */
    private static final int ASCENDING_MAX = 512;

    private SetOrder() {}

    /** Returns whether a set's own order differs from Redis's. */
    public static boolean needsSorting(Collection set) {
        return set.isLarge() && set.count() <= ASCENDING_MAX && set.hasOnlyIntegers();
    }

    /** Visits all entries of a set in the order in which clients get them. */
    public static void forEach(Collection set, LongConsumer visitor) {
        if (!needsSorting(set)) {
            for (int i = 0; i < set.count(); i++) {
                visitor.accept(set.entry(i));
            }
            return;
        }
        IntStream.range(0, set.count())
                .mapToObj(i -> member(set, set.entry(i)))
                .sorted(Comparator.comparingLong(Member::number))
                .forEachOrdered(member -> visitor.accept(member.entry));
    }

    private record Member(long entry, long number) {}

    private static Member member(Collection set, long entry) {
        return new Member(entry, Numbers.parseLong(set.name(entry), set.nameLength(entry)));
    }
}
