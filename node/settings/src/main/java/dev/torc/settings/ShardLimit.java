package dev.torc.settings;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The default {@code maxmemory} of a shard's nodes. They share one limit, so that a failover evicts nothing. It is the
 * smallest capacity among them, except that it never drops below the data to suit a node that is too small.
 */
public final class ShardLimit {
    /** Machines of one type differ slightly, so a node may exceed its capacity by about 3%. */
    private static final int TOLERANCE_DIVISOR = 32;

    private ShardLimit() {}

    /** Whether a node's capacity suffices for a limit. Either is 0 if there is none. */
    public static boolean fits(long limitBytes, long capacityBytes) {
        return capacityBytes == 0 || limitBytes - capacityBytes <= capacityBytes / TOLERANCE_DIVISOR;
    }

    /**
     * Returns the shard's next limit. If all nodes are too small, the operator has shrunk the shard on purpose, and the
     * largest one decides.
     *
     * @param capacities of the shard's nodes in bytes; not empty
     */
    public static long next(long limitBytes, long usedBytes, List<Long> capacities) {
        return capacities.stream()
                .filter(capacity -> withTolerance(usedBytes) <= capacity || fits(limitBytes, capacity))
                .map(capacity -> withTolerance(usedBytes) <= capacity ? capacity : Math.max(capacity, limitBytes))
                .min(Comparator.naturalOrder())
                .orElseGet(() -> Collections.max(capacities));
    }

    /** Returns the limit of a node that is promoted although it is too small: it keeps its data, but stops growing. */
    public static long frozen(long usedBytes, long capacityBytes) {
        return withTolerance(Math.max(usedBytes, withTolerance(capacityBytes)));
    }

    private static long withTolerance(long bytes) {
        return bytes + bytes / TOLERANCE_DIVISOR;
    }
}
