package dev.torc.feed.tool;

import dev.torc.journal.Journal;
import dev.torc.store.tags.TagSweeps;

/**
 * Knows whether a feed has passed the deletes of all keys that its invalidations have ended. While a tool wants them,
 * the store journals a DELETE for each dead key that it frees. So they are all in the journal after a sweep that began
 * behind the invalidation. Not thread-safe.
 *
 * <p>While no tool wants them, the journal has no deletes of dead keys: replicas need none, and one invalidation may
 * end millions of keys. A list beside the journal would not outlive a broken link.
 */
final class PendingDeletes {
    /** Stands for the position of an invalidation if there is none. */
    static final long NONE = Long.MAX_VALUE;

    /** A sweep visits all keys and takes time from clients. So a pause follows that is this many times as long. */
    private static final int PAUSE_FACTOR = 3;

    private static final long PAUSE_MAX_NS = 10_000_000_000L;

    private final TagSweeps sweeps;
    private final Journal journal;

    /** The position of the first invalidation that waits for a sweep. */
    private long waiting = NONE;

    /** The position of the first invalidation whose sweep has begun, until the feed has passed that sweep's deletes. */
    private long covered = NONE;

    /** The sweep that has yet to end, or 0. */
    private long sweep;

    private long sweepBeganNs;
    private long pauseEndsNs = System.nanoTime();

    /** The position before which the deletes of the last sweep lie. */
    private long end;

    PendingDeletes(TagSweeps sweeps, Journal journal) {
        this.sweeps = sweeps;
        this.journal = journal;
    }

    /** Called when the feed has passed an invalidation at a position. */
    void add(long position) {
        waiting = Math.min(waiting, position);
    }

    /**
     * Returns the position of the first invalidation whose deletes are still to come behind a position, or
     * {@link #NONE}. It moves on with each sweep, also if invalidations never pause. Asks for the sweeps that they
     * need.
     */
    long firstAt(long position) {
        long nowNs = System.nanoTime();
        if (sweep != 0 && sweeps.isSwept(sweep)) {
            sweep = 0;
            end = journal.endPosition();
            pauseEndsNs = nowNs + Math.min(PAUSE_FACTOR * (nowNs - sweepBeganNs), PAUSE_MAX_NS);
        }
        if (sweep == 0 && position >= end) {
            covered = NONE;
        }
        if (waiting != NONE && covered == NONE && nowNs - pauseEndsNs >= 0) {
            covered = waiting;
            waiting = NONE;
            sweep = sweeps.sweepSoon();
            sweepBeganNs = nowNs;
        }
        return Math.min(covered, waiting);
    }
}
