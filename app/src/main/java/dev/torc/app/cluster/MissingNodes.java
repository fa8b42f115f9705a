package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.topology.Lineage.Evidence;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import java.util.List;

/** The nodes that a shard waits for, because they may have its newest data. */
public record MissingNodes(ClusterReport report, Shard shard) {
    /** Returns the nodes that have not reported since the managers rebuilt their state. */
    List<Node> all() {
        return report.lineage().witnesses(shard, report.topology()).stream()
                .filter(node -> !hasReported(node))
                .toList();
    }

    /** Whether the shard waits only for wiped nodes, and its other nodes have loaded their data. */
    public boolean areAllWiped() {
        Evidence evidence = report.lineage().waiting().get(shard.id());
        List<Node> missing = evidence != null
                ? all()
                : report.members(shard).stream()
                        .filter(node -> !hasReported(node))
                        .toList();
        return (evidence == null ? shard.state() == Shard.State.REVIEW : evidence == Evidence.INCOMPLETE)
                && !missing.isEmpty()
                && missing.stream().allMatch(this::isWiped)
                && report.members(shard).stream().anyMatch(this::hasReported)
                && report.members(shard).stream().noneMatch(node -> report.state(node) == NodeState.LOADING);
    }

    boolean hasReported(Node node) {
        return report.state(node) != NodeState.DOWN && report.state(node) != NodeState.ISOLATED;
    }

    /** Whether a node with another ID runs at a missing node's address. */
    private boolean isWiped(Node missing) {
        return report.nodes().stream().anyMatch(node -> node.address().equals(missing.address()) && hasReported(node));
    }

    String advice(Node missing, String symptom) {
        return "  " + missing.address()
                + (isWiped(missing)
                        ? " has restarted without its data. Restore its directory, or continue without it."
                        : " " + symptom + ". Start it, and the shard recovers automatically.");
    }
}
