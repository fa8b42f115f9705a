package dev.torc.member;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.Objects;

/** Converts the managers' topology to the one that clients see. */
record Views(Topology topology, FailedNodes failed) {
    /**
     * @param self this node as it announced itself last
     * @param failed nodes that do not answer the managers
     */
    static ClusterView of(Topology topology, Node self, FailedNodes failed) {
        return new Views(topology, failed).of(self);
    }

    private ClusterView of(Node self) {
        ClusterView.Node myself = node(self);
        if (!topology.isFormed()) {
            return ClusterView.alone(myself);
        }
        return new ClusterView(
                topology.epoch(),
                myself,
                topology.shards().stream().map(this::shard).toList(),
                topology.spares().stream().map(this::node).toList(),
                topology.ownerTable());
    }

    private ClusterView.Shard shard(Shard shard) {
        return new ClusterView.Shard(
                shard.id(),
                shard.epoch(),
                node(shard.primary()),
                shard.replicas().stream().map(this::node).toList(),
                shard.state() == Shard.State.SERVED);
    }

    private ClusterView.Node node(String id) {
        return node(Objects.requireNonNull(topology.node(id)));
    }

    private ClusterView.Node node(Node node) {
        return new ClusterView.Node(
                node.id(),
                node.host(),
                node.hostname(),
                node.port(),
                node.tlsPort(),
                node.zone(),
                failed.ids().contains(node.id()));
    }
}
