package dev.torc.store;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The latest time that another server's clock can show. {@link Invalidations} and {@link UniqueNumbers} count with the
 * clock, so a number beyond this time is wrong, and they do not learn it. The bound moves with the clock. A fixed one
 * would let a number just below it push all later ones across. Any thread.
 */
final class ClockSkewLimit {
    private static final long AHEAD_MS = 7 * 86_400_000L;

    private volatile @Nullable LongSupplier wallMs;

    void clock(LongSupplier to) {
        wallMs = to;
    }

    /** Returns whether a time in Unix milliseconds is too late. None is without a clock. */
    boolean isExceededBy(long ms) {
        LongSupplier clock = wallMs;
        return clock != null && ms > clock.getAsLong() + AHEAD_MS;
    }

    /** Returns Unix milliseconds now, or 0 without a clock. */
    long nowMs() {
        LongSupplier clock = wallMs;
        return clock == null ? 0 : clock.getAsLong();
    }
}
