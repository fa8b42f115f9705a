package dev.torc.replication.primary;

/**
 * Limits how many messages a replica gets, because each costs both sides some system calls. Occasional changes leave at
 * once. Under steady load they gather for {@value #INTERVAL_NS} ns. This is a token bucket. Not thread-safe.
 */
final class MessagePace {
    static final long INTERVAL_NS = 200_000;

    /** Number of messages after a quiet time that no pause follows. */
    static final int BURST = 8;

    private long nextNs;

    MessagePace(long nowNs) {
        nextNs = nowNs;
    }

    /** Counts a message, and returns how long the next one should wait. */
    long pauseAfterMessageNs(long nowNs) {
        long aheadNs = Math.clamp(nextNs - nowNs, -BURST * INTERVAL_NS, 0) + INTERVAL_NS;
        nextNs = nowNs + aheadNs;
        return Math.max(aheadNs, 0);
    }
}
