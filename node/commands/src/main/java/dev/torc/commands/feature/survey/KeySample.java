package dev.torc.commands.feature.survey;

/**
 * Chooses the keys of which each miss and SET is followed: all on a quiet server, and on a busy one those whose hash
 * has enough zeros. So the work is bounded by time, whatever the load. Any thread.
 *
 * <p>The hit curve's sample cannot serve. It shrinks with the number of keys, so a short trial would not show in it.
 */
final class KeySample {
    /** More events in a period halve the sample. */
    static final int EVENTS_MAX = 1_000;

    private static final int PERIOD_MS = 1_000;
    private static final int LEVEL_MAX = 20;

    /** The bits below choose a place in the tables. */
    private static final int HASH_SHIFT = 24;

    /** The sample has one key in 2 to this power. */
    private volatile int level;

    /** The highest level of this period and the one before. */
    private volatile int recentLevel;

    private volatile long beginMs;

    /** Guarded by this object's monitor. */
    private int events;

    boolean has(long hash) {
        return isIn(hash, level);
    }

    /** Returns whether a key has been in the sample for a while, so that a miss before its SET was seen. */
    boolean hasHad(long hash) {
        return isIn(hash, recentLevel);
    }

    private static boolean isIn(long hash, int level) {
        return (hash >>> HASH_SHIFT & (1 << level) - 1) == 0;
    }

    /** Returns how many keys a sampled one stands for. */
    int weight() {
        return 1 << level;
    }

    /** Returns whether a key is in the sample, and counts an event if so. */
    boolean admits(long hash, long nowMs) {
        if (Math.abs(nowMs - beginMs) >= PERIOD_MS) {
            endPeriod(nowMs);
        }
        if (!has(hash)) {
            return false;
        }
        count();
        return true;
    }

    private synchronized void count() {
        if (++events > EVENTS_MAX && level < LEVEL_MAX) {
            events = EVENTS_MAX / 2;
            level = level + 1;
            recentLevel = Math.max(recentLevel, level);
        }
    }

    private synchronized void endPeriod(long nowMs) {
        long periods = Math.abs(nowMs - beginMs) / PERIOD_MS;
        if (periods == 0) {
            return; // another thread was first
        }
        int next = level;
        for (double expected = (events + 1.0) / periods; next > 0 && expected < EVENTS_MAX / 4.0; expected *= 2) {
            next--;
        }
        recentLevel = periods > 1 ? next : level;
        level = next;
        events = 0;
        beginMs = nowMs;
    }
}
