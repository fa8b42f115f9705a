package dev.torc.store;

import dev.torc.store.hashing.TagHash;
import dev.torc.store.notes.Notes;
import dev.torc.store.tags.InvalidationCounter;
import dev.torc.store.tags.RecentTags;

/**
 * The invalidations of tags that concern replicated values, for a region that has missed some of them. A replicated
 * value has the same number in all regions. So an invalidation with its number ends the same values wherever, whenever
 * and however often it is applied. Any thread.
 */
public record TagHistory(Keyspace keyspace) {
    /** The history is read in so many parts. A tag is in the same part on all servers. */
    public static final int PARTS = RecentTags.PARTS;

    /** Returns the time in an invalidation's number. The invalidation was made then or earlier. */
    public static long timeMs(long number) {
        return number >>> InvalidationCounter.COUNT_BITS;
    }

    /** Returns the lowest number that an invalidation at this time can have. */
    public static long numberAt(long timeMs) {
        return timeMs << InvalidationCounter.COUNT_BITS;
    }

    /**
     * Returns the number that an entry got with its tags. Invalidations with a higher one end it.
     *
     * @param extension address of an {@link Extension} that has tags
     */
    public static long numberOf(long extension) {
        return Extension.tagged(extension);
    }

    /** Returns the hash of each invalidated tag in a part, and behind each the number of its last invalidation. */
    public long[] part(int index) {
        return keyspace.invalidations().recent().unmarkedRows(index);
    }

    /**
     * Returns the number up to which the parts may lack invalidations: the data is a copy, or they were dropped for
     * their age or for lack of memory. Ask after reading the parts. A copy gets only this number, because the
     * invalidated tags can take a sixteenth of the memory. The price is a miss for a tagged value that was on its way
     * from another region during the copy.
     */
    public long floor() {
        return Math.max(
                keyspace.notes().numberOf(0, Notes.PAST_TAGS),
                keyspace.invalidations().forgotten());
    }

    /** Applies an invalidation from another region's history. All partitions are locked. */
    public void apply(long tag, long number) {
        keyspace.invalidations().invalidateLocked(_ -> TagHash.unmarked(tag), 1, number, Change.Cause.REGION);
    }
}
