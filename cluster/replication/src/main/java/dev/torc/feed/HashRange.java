package dev.torc.feed;

import dev.torc.store.SlotSet;
import java.util.ArrayList;
import java.util.List;

/** The keys whose hashes lie between two unsigned numbers. Both are included. */
public record HashRange(long first, long last) {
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

    boolean contains(long hash) {
        return Long.compareUnsigned(first, hash) <= 0 && Long.compareUnsigned(hash, last) <= 0;
    }
}
