package dev.torc.proxy.client;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits requests per second. Requests that have arrived are never refused. If a client has sent too many, the proxy
 * reads no more from it for a while. Any thread may use this class.
 */
final class RateLimit {
    /** Time whose unused share may be used at once later. */
    private static final long BURST_NS = 100_000_000;

    private final AtomicLong paidUntilNs = new AtomicLong(Long.MIN_VALUE);
    private volatile double intervalNs;

    /** @param perSecond limit of requests per second; 0 for no limit */
    void set(int perSecond) {
        intervalNs = perSecond == 0 ? 0 : 1e9 / perSecond;
    }

    /** Counts requests. Returns for how many nanoseconds to take no more. */
    long charge(int requests, long nowNs) {
        double each = intervalNs;
        if (each == 0) {
            return 0;
        }
        long cost = (long) (each * requests);
        long paid = paidUntilNs.updateAndGet(before -> Math.max(before, nowNs - BURST_NS) + cost);
        return Math.max(0, paid - nowNs);
    }
}
