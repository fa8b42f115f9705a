package dev.torc.proxy.topology;

import java.util.List;

/**
 * A primary and its replicas, which have the same keys.
 *
 * @param group a group of keys that the shard serves: the lowest slot for a cluster's shard
 * @param reader node that answers commands that change nothing: the primary, or a replica that is closer
 */
public record Shard(int group, NodeAddress primary, List<NodeAddress> replicas, NodeAddress reader) {
    public Shard {
        replicas = List.copyOf(replicas);
    }

    /** Creates a shard whose reads go to the primary. */
    Shard(int group, NodeAddress primary, List<NodeAddress> replicas) {
        this(group, primary, replicas, primary);
    }
}
