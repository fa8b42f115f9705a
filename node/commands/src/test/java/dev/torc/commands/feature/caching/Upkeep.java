package dev.torc.commands.feature.caching;

import dev.torc.commands.CommandFixture;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;

/** Does an event loop's background work on tags. */
final class Upkeep {
    private Upkeep() {}

    /** Begins a sweep if one is due, and brings it to its end. */
    static void sweep(CommandFixture server) {
        Keyspace keyspace = server.keyspace();
        keyspace.invalidations().tidy(server.nowMs());
        for (int i = 0; i < keyspace.partitions(); i++) {
            Partition partition = keyspace.partition(i);
            partition.lock();
            while (partition.tags().sweep(1)) {}
            partition.unlock();
        }
        while (keyspace.invalidations().tidy(server.nowMs())) {}
    }
}
