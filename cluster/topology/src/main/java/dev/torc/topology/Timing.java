package dev.torc.topology;

/**
 * All cluster intervals, scaled by the node timeout in {@link SharedSettings}.
 *
 * @param nodeTimeoutNanos the lease duration, after which a silent node is suspected
 * @param maxLagNanos the longest span of acknowledged writes that a failover may lose with asynchronous replication
 */
public record Timing(long nodeTimeoutNanos, long maxLagNanos) {
    public static final Timing DEFAULT = of(SharedSettings.DEFAULT_TIMEOUT_MILLIS);

    /** Time between two calls of {@code tick()}. */
    public static final long TICK_NANOS = 100_000_000;

    /** How long a primary without a lease relies on a replica's promise not to lead, from when it asked. */
    public static final long PROMISE_NANOS = 1_000_000_000;

    /** How long a replica keeps its promise not to lead, from when it was asked. Its clock may be faster. */
    public static final long PROMISE_KEPT_NANOS = PROMISE_NANOS * 4 / 3;

    /** The longest time that a primary waits for a read lease to expire. */
    public static final long READ_LEASE_NANOS = 1_000_000_000;

    public static Timing of(long nodeTimeoutMillis) {
        return new Timing(nodeTimeoutMillis * 1_000_000, 1_000_000_000L);
    }

    public long nodeTimeoutMillis() {
        return nodeTimeoutNanos / 1_000_000;
    }

    public long leaseNanos() {
        return nodeTimeoutNanos;
    }

    public long renewalNanos() {
        return nodeTimeoutNanos / 3;
    }

    /** Managers ask a node twice in the time of one renewal, so that a dead process is noticed soon. */
    public long probeNanos() {
        return nodeTimeoutNanos / 6;
    }

    /**
     * Returns how long a lease must stay unchanged on a manager's clock before it has certainly run out on its
     * primary's. One of the clocks may be 10 % wrong.
     */
    public long takeoverNanos() {
        return nodeTimeoutNanos * 4 / 3;
    }

    /**
     * Returns how long a shard waits for all its processes to come back. Then it continues without some, or waits for
     * an operator.
     */
    public long recoveryNanos() {
        return nodeTimeoutNanos * 10;
    }

    /**
     * Returns how old a replica's data may be, by its own clock, while it answers reads. The bound that users see is
     * the node timeout, because that clock may be 10 % wrong.
     */
    public long replicaReadsNanos() {
        return nodeTimeoutNanos * 9 / 10;
    }

    /** Returns how long a replica must be silent before a spare takes its place. */
    public long replacementNanos() {
        return nodeTimeoutNanos * 40;
    }

    /** Returns how long a primary may be silent because of scripts. By default, Redis Sentinel waits as long. */
    public long busyNanos() {
        return nodeTimeoutNanos * 10;
    }

    /** Returns when a script that has not written is stopped, which is in time to prevent a failover. */
    public long scriptLimitNanos() {
        return busyNanos() - nodeTimeoutNanos;
    }
}
