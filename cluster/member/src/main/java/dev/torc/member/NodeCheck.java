package dev.torc.member;

import dev.torc.coordination.LinkProbe;
import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.topology.Finding;
import dev.torc.topology.Finding.Kind;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Publishes the {@link Finding findings} that managers cannot get by asking this node: that it belongs to another
 * cluster, or that it could not follow another replica after a failover.
 *
 * @param encrypted whether replication uses TLS
 */
record NodeCheck(ZooKeeperCoordination coordination, NodePlace place, BooleanSupplier isForeign, boolean encrypted) {
    /** Returns the thread, which runs until it is interrupted. */
    Thread start() {
        return LinkProbe.repeat(this::check);
    }

    private boolean check() {
        Node self = place.self();
        List<Finding> findings = isForeign.getAsBoolean()
                ? List.of(Finding.aboutSelf(Kind.FOREIGN_NODE, self.address()))
                : brokenLinks(self, place.topology());
        coordination.publish(Paths.findingsOfNode(self.id()), findings.isEmpty() ? null : Finding.encode(findings));
        return findings.isEmpty() && place.topology().isFormed();
    }

    private List<Finding> brokenLinks(Node self, Topology topology) {
        Shard shard = topology.shardOf(self.id());
        if (shard == null || shard.primary().equals(self.id())) {
            return List.of();
        }
        List<Finding> findings = new ArrayList<>();
        for (String replica : shard.replicas()) {
            if (!replica.equals(self.id()) && topology.node(replica) instanceof Node other) {
                int port = other.linkPort(encrypted);
                if (LinkProbe.of(other.host(), port) != LinkProbe.ACCEPTED) {
                    findings.add(new Finding(Kind.REPLICA_LINK, self.address(), other.address(), port));
                }
            }
        }
        return Collections.unmodifiableList(findings);
    }
}
