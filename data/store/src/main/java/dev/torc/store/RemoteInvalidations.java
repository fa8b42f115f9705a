package dev.torc.store;

import dev.torc.store.Change.Cause;
import dev.torc.store.hashing.TagHash;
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
 * it. So it ends only older entries that another shard has brought since. The lock of the first partition guards this
 * object.
 */
final class RemoteInvalidations {
    private final Invalidations invalidations;
    private final Invalidator invalidator;

    RemoteInvalidations(Invalidations invalidations, Invalidator invalidator) {
        this.invalidations = invalidations;
        this.invalidator = invalidator;
    }

    /** @param sparesReplicated whether this region has replicated keys */
    void apply(long origin, long[] tags, long[] numbers, boolean sparesReplicated, long nowMs) {
        RecentTags recent = invalidations.recent();
        if (sparesReplicated) {
            invalidate(i -> tags[i], numbers, nowMs);
        }
        long now = invalidations.next(nowMs);
        long[] arrivals = new long[tags.length];
        for (int i = 0; i < tags.length; i++) {
            long first = numbers[i] == 0 ? 0 : recent.numberOf(name(origin, tags[i], numbers[i]));
            arrivals[i] = first == 0 ? now : first;
        }
        invalidate(i -> sparesReplicated && numbers[i] != 0 ? TagHash.marked(tags[i]) : tags[i], arrivals, nowMs);
        for (int i = 0; i < tags.length; i++) {
            recent.add(name(origin, tags[i], numbers[i]), arrivals[i], true);
        }
    }

    /** Applies each run of tags with one number as one invalidation. Passes over the number 0. */
    private void invalidate(IntToLongFunction tags, long[] numbers, long nowMs) {
        int next = 0;
        while (next < numbers.length) {
            int first = next;
            long number = numbers[first];
            while (next < numbers.length && numbers[next] == number) {
                next++;
            }
            if (number != 0) {
                invalidator.run(
                        i -> tags.applyAsLong(first + i), next - first, number, TagReach.ALL, 0, Cause.REGION, nowMs);
            }
        }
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
