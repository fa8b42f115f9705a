package dev.torc.store;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A number of bytes for each partition, and their sum, exact to one part in {@value #PRECISION}. Smaller changes are
 * not written. So the numbers of a full cache stay in all processors' caches, and reading them touches no partition.
 *
 * <p>A partition writes its own number under its lock. Any thread may read.
 */
final class PartitionSizes {
    private static final int PRECISION = 128;

    /** Number of neighbours that have a sum of their own, so that a draw can skip them. No keyspace has fewer. */
    private static final int GROUP = 16;

    private final long[] sizes;
    private final AtomicLongArray groups;
    private final AtomicLong total = new AtomicLong();

    PartitionSizes(int partitions) {
        this.sizes = new long[partitions];
        this.groups = new AtomicLongArray(partitions / GROUP);
    }

    void set(int partition, long bytes) {
        long change = bytes - sizes[partition];
        if (Math.abs(change) > bytes / PRECISION) {
            sizes[partition] = bytes;
            groups.addAndGet(partition / GROUP, change);
            total.addAndGet(change);
        }
    }

    long of(int partition) {
        return sizes[partition];
    }

    long total() {
        return total.get();
    }

    /** Returns a partition at random, the larger the likelier. */
    int draw(long random) {
        long sum = total.get();
        long at = sum <= 0 ? 0 : Long.remainderUnsigned(random, sum);
        int group = 0;
        while (group < groups.length() - 1 && at >= groups.get(group)) {
            at -= groups.get(group++);
        }
        int partition = group * GROUP;
        while (partition < sizes.length - 1 && at >= sizes[partition]) {
            at -= sizes[partition++];
        }
        return partition;
    }
}
