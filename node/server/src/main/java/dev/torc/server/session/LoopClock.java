package dev.torc.server.session;

import java.util.function.LongSupplier;

/** The time of day for one event loop. It seldom reads the wall clock, and never runs ahead of it. */
final class LoopClock {
    /** How often the wall clock is read. In between the loop's monotonic clock is added. */
    private static final long INTERVAL_NS = 50_000_000;

    private final LongSupplier wallMs;
    private final LongSupplier monotonicNs;
    private boolean isRead;
    private long readMs;
    private long readNs;

    LoopClock(LongSupplier wallMs, LongSupplier monotonicNs) {
        this.wallMs = wallMs;
        this.monotonicNs = monotonicNs;
    }

    /** Returns Unix milliseconds as of the turn that began at this time of the monotonic clock. */
    long nowMs(long turnStartNs) {
        if (!isRead || turnStartNs - readNs >= INTERVAL_NS) {
            readMs = wallMs.getAsLong();
            // The turn may have begun long ago. Counted from its start, later turns would run ahead.
            readNs = monotonicNs.getAsLong();
            isRead = true;
        }
        return readMs + Math.max(0, turnStartNs - readNs) / 1_000_000;
    }
}
