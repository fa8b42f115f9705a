package dev.torc.nodes;

import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Limits how many bytes, keys or requests pass in a second. Several threads may share one limit. */
public final class RateLimit {
    /** A quiet time saves up at most this much of the rate. It is also the longest sleep. */
    private static final long BURST_NS = 100_000_000;

    private final AtomicLong paidUntilNs = new AtomicLong(Long.MIN_VALUE);
    private volatile double intervalNs;

    /** @param perSecond 0 for no limit */
    public RateLimit(double perSecond) {
        set(perSecond);
    }

    /** @param perSecond 0 for no limit */
    public void set(double perSecond) {
        intervalNs = perSecond == 0 ? 0 : 1e9 / perSecond;
    }

    /** Counts an amount, and returns for how many nanoseconds nothing more may pass. It does not wait. */
    public long charge(long amount, long nowNs) {
        double each = intervalNs;
        if (each == 0) {
            return 0;
        }
        long cost = (long) Math.min(each * amount, 1e18);
        long paid = paidUntilNs.updateAndGet(before -> Math.max(before, nowNs - BURST_NS) + cost);
        return Math.max(0, paid - nowNs);
    }

    /** Counts an amount, and sleeps if the limit is exceeded. */
    public void take(long amount) throws InterruptedIOException {
        take(amount, () -> false);
    }

    /** Counts an amount, and sleeps if the limit is exceeded, but only until {@code isLifted} returns true. */
    public void take(long amount, BooleanSupplier isLifted) throws InterruptedIOException {
        long nowNs = System.nanoTime();
        long dueNs = nowNs + charge(amount, nowNs);
        for (long leftNs = dueNs - nowNs; leftNs > 0 && !isLifted.getAsBoolean(); leftNs = dueNs - System.nanoTime()) {
            Work.pause(Math.min(leftNs, BURST_NS), TimeUnit.NANOSECONDS);
        }
    }
}
