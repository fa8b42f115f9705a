package dev.torc.topology.node;

import dev.torc.topology.Clocks;

/**
 * Notices that the machine slept: the wall clock then went further than the monotonic one. The two are read one after
 * the other. On a busy machine a thread may stand still in between, which looks the same, so such a reading does not
 * count.
 */
final class SuspendDetector {
    /** If the two clocks differ by more than this, the machine has slept. */
    static final long TOLERANCE_MILLIS = 50;

    private static final long APART_NANOS = 10_000_000;
    private static final int TRIES = 20;

    private final Clocks clocks;
    private long aheadMillis;

    SuspendDetector(Clocks clocks) {
        this.clocks = clocks;
        this.aheadMillis = ahead();
    }

    /** Returns whether the machine slept since the last call. */
    boolean hasSlept() {
        long before = aheadMillis;
        aheadMillis = ahead();
        return aheadMillis - before > TOLERANCE_MILLIS;
    }

    /**
     * Returns what the wall clock may show at a deadline, if the machine does not sleep and the clock is adjusted a
     * little at most.
     */
    long wallMillisAt(long deadlineNanos, long now) {
        return clocks.wallMillis() + Math.max(0, deadlineNanos - now) / 1_000_000 + TOLERANCE_MILLIS;
    }

    private long ahead() {
        for (int i = 1; ; i++) {
            long from = clocks.nanos();
            long ahead = clocks.wallMillis() - from / 1_000_000;
            if (clocks.nanos() - from < APART_NANOS || i == TRIES) {
                return ahead;
            }
        }
    }
}
