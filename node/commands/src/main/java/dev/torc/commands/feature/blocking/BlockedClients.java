package dev.torc.commands.feature.blocking;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.Partition;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Counts the clients of all event loops that wait for keys, and numbers them in the order in which they came.
 * Thread-safe.
 */
public final class BlockedClients {
    private static final StateKey<ServerState, BlockedClients> KEY =
            new StateKey<>(server -> new BlockedClients(server.keyspace().partitions()));

    private final AtomicInteger count = new AtomicInteger();
    final AtomicInteger keys = new AtomicInteger();
    final AtomicInteger neededKeys = new AtomicInteger();
    private final AtomicLong order = new AtomicLong();
    private final AtomicReferenceArray<@Nullable PartitionWaits> waits;

    private BlockedClients(int partitions) {
        waits = new AtomicReferenceArray<>(partitions);
    }

    public static BlockedClients of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns whether any client waits. This is cheap, because it is asked after each change of a key. */
    public boolean any() {
        return count.get() != 0;
    }

    public int count() {
        return count.get();
    }

    /** Returns for how many keys commands wait. */
    public int keys() {
        return keys.get();
    }

    /** Returns how many of the awaited keys would end a wait by vanishing, as a stream does for XREADGROUP. */
    public int neededKeys() {
        return neededKeys.get();
    }

    void add(int more) {
        count.addAndGet(more);
    }

    /** Returns a number greater than all before. */
    long next() {
        return order.incrementAndGet();
    }

    /** Returns the waits for keys of a locked partition, or null if no command has ever waited there. */
    public @Nullable PartitionWaits waitsOf(int partition) {
        return waits.getPlain(partition);
    }

    /** Returns the waits for keys of a locked partition. */
    PartitionWaits waitsOf(Partition partition) {
        PartitionWaits known = waits.getPlain(partition.number());
        if (known == null) {
            known = new PartitionWaits(waits.length(), this::next);
            waits.setPlain(partition.number(), known);
        }
        return known;
    }
}
