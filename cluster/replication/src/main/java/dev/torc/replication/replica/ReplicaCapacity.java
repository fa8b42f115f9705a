package dev.torc.replication.replica;

import dev.torc.retry.Backoff;
import dev.torc.settings.MemorySettings;
import dev.torc.settings.ShardLimit;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a cluster node stops replicating because its shard does not fit in its memory, and when it tries again.
 * A replica cannot evict, so it would otherwise grow until the system kills it.
 *
 * <p>The decision outlives links, so that a failover causes no further full sync. Only the current link's thread uses
 * this object.
 */
public final class ReplicaCapacity {
    /**
     * The same data may take more memory here than on the primary. An excess of 12.5% fits in the reserve for
     * fragmentation.
     */
    private static final int EXCESS_DIVISOR = 8;

    /** Data that is beyond the excess already may grow by about 3%. */
    private static final int GROWTH_DIVISOR = 32;

    private static final long UNLIMITED = Long.MAX_VALUE / 2;

    private final MemorySettings settings;
    private final long capacityBytes;
    private final Backoff retryNs = new Backoff(TimeUnit.SECONDS.toNanos(30), TimeUnit.HOURS.toNanos(6));

    /**
     * The least memory used since the data last fitted. A node that has loaded too much, or whose limit was lowered,
     * must keep following to receive the evictions.
     */
    private long floorBytes = UNLIMITED;

    private boolean isStopped;
    private boolean isRetrying;
    private long retryAtNs;

    /** @param capacityBytes 0 if this server never stops */
    public ReplicaCapacity(MemorySettings settings, long capacityBytes) {
        this.settings = settings;
        this.capacityBytes = capacityBytes;
    }

    /** Returns the same capacity without any decision. */
    public ReplicaCapacity reset() {
        return new ReplicaCapacity(settings, capacityBytes);
    }

    /** An operator who sets a higher {@code maxmemory} overrules the capacity. */
    private long roomBytes() {
        long limit = settings.maxMemory.isDefault() ? capacityBytes : settings.maxMemory.longValue();
        return limit <= 0 ? UNLIMITED : Math.min(UNLIMITED, Math.max(limit, capacityBytes));
    }

    boolean isExceededBy(long usedBytes) {
        if (capacityBytes == 0) {
            return false;
        }
        long room = roomBytes();
        boolean fits = usedBytes - room <= room / EXCESS_DIVISOR;
        floorBytes = Math.max(room, Math.min(floorBytes, usedBytes));
        return !fits && usedBytes - floorBytes > floorBytes / GROWTH_DIVISOR;
    }

    /** A failed retry shows that the primary needs less memory for the data, so further retries back off. */
    void stop(long nowNs) {
        isStopped = true;
        retryAtNs = nowNs + (isRetrying ? retryNs.increase() : 0);
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Ends the stop, and returns true, if a full sync is worth trying. */
    boolean tryToResume(long primaryUsedBytes, long nowNs) {
        if (nowNs - retryAtNs >= 0 && ShardLimit.fits(primaryUsedBytes, roomBytes())) {
            isStopped = false;
            isRetrying = true;
        }
        return !isStopped;
    }

    void fullSyncSucceeded() {
        isRetrying = false;
        retryNs.reset();
    }

    String problem() {
        return "this node is too small for its shard, and has stopped replicating until the data fits in "
                + (roomBytes() >> 20) + " MB. Give it more memory, or delete keys";
    }
}
