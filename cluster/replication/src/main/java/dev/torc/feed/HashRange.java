package dev.torc.feed;

import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.hashing.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The keys whose hashes lie between two unsigned numbers. Both are included. */
public record HashRange(long first, long last) {
    /** Bytes of records that {@link #visit} reads under one lock. */
    private static final int SLICE = 64 << 10;

    /** Returns a range for each run of slots, in ascending order. */
    public static List<HashRange> of(SlotSet slots) {
        List<HashRange> ranges = new ArrayList<>();
        slots.forEachRange(
                (first, last) -> ranges.add(new HashRange(SlotSet.firstHash(first), SlotSet.lastHash(last))));
        return ranges;
    }

    /** Returns the ranges of these slots without the hashes up to {@code done}: the rest of an interrupted copy. */
    public static List<HashRange> after(long done, SlotSet slots) {
        return of(slots).stream()
                .filter(range -> Long.compareUnsigned(range.last, done) > 0)
                .map(range -> range.contains(done) ? new HashRange(done + 1, range.last) : range)
                .toList();
    }

    /** Visits the records of some ranges, for as long as {@code goesOn} says so. Locks one short slice at a time. */
    public static void visit(
            Keyspace keyspace, List<HashRange> ranges, BooleanSupplier goesOn, RangeWalk.Visitor visitor) {
        RangeWalk walk = new RangeWalk(keyspace);
        for (HashRange range : ranges) {
            long done = range.first - 1;
            do {
                Partition partition = keyspace.partitionOf(done + 1);
                partition.lock();
                try {
                    done = walk.slice(done + 1, range.last, SLICE, SLICE, visitor);
                } finally {
                    partition.unlock();
                }
            } while (done != range.last && goesOn.getAsBoolean());
        }
    }

    boolean contains(long hash) {
        return Long.compareUnsigned(first, hash) <= 0 && Long.compareUnsigned(hash, last) <= 0;
    }
}
