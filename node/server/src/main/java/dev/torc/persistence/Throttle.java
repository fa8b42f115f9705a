package dev.torc.persistence;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Slows work down by waiting after each piece. Any thread; threads that share one wait one after the other. */
final class Throttle {
    private static final long NS_PER_US = 1_000;

    /** Shorter waits are added to the next one. */
    private static final long SHORTEST_NS = 1_000_000;

    /** How soon a wait notices that it is no longer needed. */
    private static final long CHECK_NS = 50_000_000;

    private long dueNs = System.nanoTime();

    /**
     * Returns the nanoseconds to wait for each key, from {@code rdb-key-save-delay} or {@code key-load-delay}:
     * microseconds a key, or if negative one microsecond for so many keys. Nothing for more than a thousand.
     */
    static long keyNs(long delay) {
        return delay >= 0 ? delay * NS_PER_US : NS_PER_US / -delay;
    }

    /** Waits for a time, less what is added to the next wait. Ends early when {@code over} returns true. */
    void await(long ns, BooleanSupplier over) {
        if (ns == 0) {
            return; // the usual case, which must cost nothing
        }
        long due = due(ns);
        long leftNs;
        while ((leftNs = due - System.nanoTime()) > SHORTEST_NS) {
            if (over.getAsBoolean()) {
                forget();
                return;
            }
            LockSupport.parkNanos(this, Math.min(leftNs, CHECK_NS));
        }
    }

    private synchronized long due(long ns) {
        long nowNs = System.nanoTime();
        dueNs = (dueNs - nowNs < 0 ? nowNs : dueNs) + ns;
        return dueNs;
    }

    private synchronized void forget() {
        dueNs = System.nanoTime();
    }
}
