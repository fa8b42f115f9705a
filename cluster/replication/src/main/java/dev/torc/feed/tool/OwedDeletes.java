package dev.torc.feed.tool;

import dev.torc.journal.Journal;
import dev.torc.store.Invalidations;

/**
 * Knows whether a feed has passed the deletes of all keys that its invalidations have ended. While a tool wants them,
 * the store journals a DELETE for each dead key that it frees. So they are all in the journal after a sweep that began
 * behind the invalidation. Not thread-safe.
 */
final class OwedDeletes {
    private final Invalidations invalidations;
    private final Journal journal;

    /** The sweep that has yet to end, or 0. */
    private long sweep;

    /** The position before which the deletes of the last sweep lie. */
    private long end;

    OwedDeletes(Invalidations invalidations, Journal journal) {
        this.invalidations = invalidations;
        this.journal = journal;
    }

    /** Called when the feed has passed an invalidation. */
    void add() {
        sweep = invalidations.sweepSoon();
    }

    /** Returns the sweep that the feed waits for. */
    long sweep() {
        return sweep;
    }

    boolean areAnyBehind(long position) {
        if (sweep != 0 && invalidations.isSwept(sweep)) {
            sweep = 0;
            end = journal.endPosition();
        }
        return sweep != 0 || position < end;
    }
}
