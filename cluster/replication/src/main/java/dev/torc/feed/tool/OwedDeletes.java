package dev.torc.feed.tool;

import dev.torc.journal.Journal;
import dev.torc.store.Invalidations;

/**
 * Knows whether a feed has passed the deletes of all keys that its invalidations have ended. While a tool wants them,
 * the store journals a DELETE for each dead key that it frees. So they are all in the journal after a sweep that began
 * behind the invalidation. Not thread-safe.
 */
final class OwedDeletes {
    /** A sweep visits all keys and takes time from clients. So a pause follows that is this many times as long. */
    private static final int PAUSE_FACTOR = 3;

    private static final long PAUSE_MAX_NS = 10_000_000_000L;

    private final Invalidations invalidations;
    private final Journal journal;
    private boolean needsSweep;

    /** The sweep that has yet to end, or 0. */
    private long sweep;

    private long sweepBeganNs;
    private long pauseEndsNs = System.nanoTime();
    private long sweepsEnded;

    /** The position before which the deletes of the last sweep lie. */
    private long end;

    OwedDeletes(Invalidations invalidations, Journal journal) {
        this.invalidations = invalidations;
        this.journal = journal;
    }

    /** Called when the feed has passed an invalidation. */
    void add() {
        needsSweep = true;
    }

    long sweepsEnded() {
        return sweepsEnded;
    }

    /** Returns whether deletes are still to come behind a position. Asks for the sweeps that they need. */
    boolean areAnyBehind(long position) {
        long nowNs = System.nanoTime();
        if (sweep != 0 && invalidations.isSwept(sweep)) {
            sweep = 0;
            sweepsEnded++;
            end = journal.endPosition();
            pauseEndsNs = nowNs + Math.min(PAUSE_FACTOR * (nowNs - sweepBeganNs), PAUSE_MAX_NS);
        }
        if (needsSweep && sweep == 0 && nowNs - pauseEndsNs >= 0) {
            needsSweep = false;
            sweep = invalidations.sweepSoon();
            sweepBeganNs = nowNs;
        }
        return needsSweep || sweep != 0 || position < end;
    }
}
