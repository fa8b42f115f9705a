package dev.torc.store;

import dev.torc.store.Change.Cause;
import java.util.stream.IntStream;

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
 * <p>An invalidation that comes again ends nothing, as long as the {@link RecentTags} remember it and no tagged entry
 * was copied here since. The lock of the first partition guards this object.
 */
final class HeardTags {
    private final Invalidations invalidations;
    private final Invalidator invalidator;

    /** Changes the names of all invalidations, so that they count as new. */
    private long generation;

    private volatile boolean hasCopiedEntries;

    HeardTags(Invalidations invalidations, Invalidator invalidator) {
        this.invalidations = invalidations;
        this.invalidator = invalidator;
    }

    /** Notes that a tagged entry was copied here, which may be older than what was heard. Needs no lock. */
    void entryCopied() {
        if (!hasCopiedEntries) {
            hasCopiedEntries = true;
        }
    }

    /** @param sparesReplicated whether this region has replicated keys */
    void apply(long origin, long[] tags, long[] numbers, boolean sparesReplicated, long nowMs) {
        if (hasCopiedEntries) {
            hasCopiedEntries = false;
            generation++;
        }
        RecentTags recent = invalidations.recent();
        int[] news = IntStream.range(0, tags.length)
                .filter(i -> numbers[i] == 0 || !recent.has(name(origin, tags[i], numbers[i])))
                .toArray();
        if (sparesReplicated) {
            applyByOrigin(news, tags, numbers, nowMs);
        }
        invalidator.run(
                i -> sparesReplicated && numbers[news[i]] != 0 ? TagHash.marked(tags[news[i]]) : tags[news[i]],
                news.length,
                0,
                TagReach.ALL,
                0,
                Cause.REGION,
                nowMs);
        for (int i : news) {
            recent.add(name(origin, tags[i], numbers[i]), invalidations.last(), true);
        }
    }

    /** Applies each run of tags with one number as one invalidation. */
    private void applyByOrigin(int[] news, long[] tags, long[] numbers, long nowMs) {
        int next = 0;
        while (next < news.length) {
            int first = next;
            long number = numbers[news[first]];
            while (next < news.length && numbers[news[next]] == number) {
                next++;
            }
            if (number != 0) {
                invalidator.run(i -> tags[news[first + i]], next - first, number, TagReach.ALL, 0, Cause.REGION, nowMs);
            }
        }
    }

    /** Returns the hash under which one invalidation of one tag is remembered. */
    private long name(long origin, long tag, long number) {
        return mix(mix(mix(mix(generation) + origin) + number) + tag);
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long bits) {
        long mixed = (bits ^ bits >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
