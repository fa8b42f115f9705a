package dev.torc.store;

import dev.torc.store.Change.Cause;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.tags.RecentTags;
import dev.torc.store.tags.TagReach;
import java.util.function.IntToLongFunction;

/**
 * Applies invalidations of other regions. Each has two moments here.
 *
 * <ul>
 *   <li>A replicated value has the same number in all regions. So the invalidation's number at its origin judges it,
 *       and all regions agree, whichever of the two arrives first.
 *   <li>Any other value was loaded here, by a clock that may differ from the origin's. It ends if it is older than the
 *       invalidation's arrival.
 * </ul>
 *
 * <p>An invalidation that comes again keeps the number of its first arrival, as long as the {@link RecentTags} remember
 * it. So it ends only older entries that another shard has brought since. If it comes twice at once, each arrival
 * counts as the first, which errs towards a miss. Any thread.
 */
final class RemoteInvalidations {
    private final Invalidations invalidations;
    private final Invalidators invalidators;

    RemoteInvalidations(Invalidations invalidations, Invalidators invalidators) {
        this.invalidations = invalidations;
        this.invalidators = invalidators;
    }

    /** @param sparesReplicated whether this region has replicated keys */
    void apply(long origin, long[] tags, long[] numbers, boolean sparesReplicated, long nowMs) {
        for (int first = 0; sparesReplicated && first < tags.length; first = endOfRun(numbers, first)) {
            if (numbers[first] != 0) {
                invalidate(i -> tags[i], first, endOfRun(numbers, first), numbers[first], nowMs);
            }
        }
        long[] arrivals = new long[tags.length];
        for (int i = 0; i < tags.length; i++) {
            long known = numbers[i] == 0 ? 0 : invalidations.recent().numberOf(name(origin, tags[i], numbers[i]));
            // A first arrival gets its number under the locks. An entry that gets a further tag meanwhile could
            // otherwise reach that number, and survive.
            arrivals[i] = known == 0 ? InvalidationRequest.NEW : known;
        }
        IntToLongFunction local = i -> sparesReplicated && numbers[i] != 0 ? TagHash.marked(tags[i]) : tags[i];
        for (int first = 0; first < tags.length; first = endOfRun(arrivals, first)) {
            int end = endOfRun(arrivals, first);
            long arrival = invalidate(local, first, end, arrivals[first], nowMs);
            for (int i = first; i < end; i++) {
                invalidators.remember(name(origin, tags[i], numbers[i]), arrival, nowMs);
            }
        }
    }

    /** Returns the index behind a run of equal numbers. */
    private static int endOfRun(long[] numbers, int first) {
        int end = first + 1;
        while (end < numbers.length && numbers[end] == numbers[first]) {
            end++;
        }
        return end;
    }

    /** Applies a run of tags as one invalidation, and returns its number. */
    private long invalidate(IntToLongFunction tags, int first, int end, long number, long nowMs) {
        IntToLongFunction run = i -> tags.applyAsLong(first + i);
        long checked = invalidations.checked(number);
        return invalidators.run(
                new InvalidationRequest.Fixed(run, end - first, checked, TagReach.ALL, Cause.REGION, nowMs), false);
    }

    /** Returns the hash under which one invalidation of one tag is remembered. It concerns no replicated value. */
    private static long name(long origin, long tag, long number) {
        return TagHash.marked(mix(mix(mix(origin) + number) + tag));
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long bits) {
        long mixed = (bits ^ bits >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
