package dev.torc.commands.feature.blocking;

import java.util.ArrayDeque;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What commands that wait for keys of one partition need to know together. Guarded by the partition's lock. */
public final class PartitionWaits {
    /**
     * A key whose waiting commands can run.
     *
     * @param since when the key became ready, in the order of all keys
     */
    public record Ready(ObservedKey key, long since) {}

    private final LongSupplier order;
    private final ArrayDeque<Ready> ready = new ArrayDeque<>();

    /** For each partition, how many waiting commands have a key both here and there. */
    private final int[] reach;

    /** @param order returns a greater number at each call */
    PartitionWaits(int partitions, LongSupplier order) {
        this.reach = new int[partitions];
        this.order = order;
    }

    /**
     * Notes that a command begins or ends to wait for a key of this partition.
     *
     * @param locks the partitions of all its keys
     * @param more 1 or -1
     */
    void reach(LockSet locks, int more) {
        for (int i = locks.next(0); i >= 0; i = locks.next(i + 1)) {
            reach[i] += more;
        }
    }

    /** Adds the partitions of all keys of the commands that wait here. */
    public void addReach(LockSet to) {
        for (int i = 0; i < reach.length; i++) {
            if (reach[i] > 0) {
                to.addPartition(i);
            }
        }
    }

    void addReady(ObservedKey key) {
        ready.add(new Ready(key, order.getAsLong()));
    }

    /** Returns the key that has been ready for longest, or null. */
    public @Nullable Ready firstReady() {
        return ready.peek();
    }

    /** Removes the key that {@link #firstReady} returned. */
    public void removeFirstReady() {
        ready.remove();
    }
}
