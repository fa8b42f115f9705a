package dev.torc.proxy.zone;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import java.util.IdentityHashMap;

/** Finds each shard's nearest member for a proxy that runs in a node: that node itself, or else one in its zone. */
public final class NearestNodes {
    private final IdentityHashMap<Shard, NodeAddress> byShard = new IdentityHashMap<>();
    private long epoch;

    /** Returns the primary unless a replica is nearer. */
    public NodeAddress of(Shard shard, ClusterView view) {
        if (view.epoch() != epoch) {
            epoch = view.epoch();
            clear();
        }
        NodeAddress nearest = byShard.get(shard);
        if (nearest == null) {
            nearest = shard.primary();
            for (NodeAddress replica : shard.replicas()) {
                nearest = distance(replica, view) < distance(nearest, view) ? replica : nearest;
            }
            byShard.put(shard, nearest);
        }
        return nearest;
    }

    /** Forgets the shards of an earlier placement. */
    public void clear() {
        byShard.clear();
    }

    private static int distance(NodeAddress address, ClusterView view) {
        String zone = view.myself().zone();
        if (isAt(view.myself(), address)) {
            return 0;
        }
        boolean isInZone = !zone.isEmpty()
                && view.shards().stream()
                        .flatMap(shard -> shard.nodes().stream())
                        .anyMatch(node -> isAt(node, address) && node.zone().equals(zone));
        return isInZone ? 1 : 2;
    }

    private static boolean isAt(ClusterView.Node node, NodeAddress address) {
        return node.host().equals(address.host())
                && (node.port() == address.port() || node.tlsPort() == address.port());
    }
}
