package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Resizing;
import java.util.ArrayList;
import java.util.List;

/** Tells people what a cluster still lacks for a size, and what it waits for. */
final class SizeText {
    private final ClusterReport report;
    private final Topology topology;
    private final Size size;

    SizeText(ClusterReport report, Size size) {
        this.report = report;
        this.topology = report.topology();
        this.size = size;
    }

    static String of(Size size) {
        return Plural.grouped(size.shards(), "shard") + " with " + Plural.grouped(size.replicas(), "replica");
    }

    /** Returns one line with the work that is left. */
    String left() {
        List<Shard> staying = Resizing.staying(topology);
        List<String> parts = new ArrayList<>();
        add(parts, size.shards() - topology.shards().size(), "shard", "to add");
        add(parts, topology.shards().size() - size.shards(), "shard", "to remove");
        add(parts, new SlotsToMove(topology).count(), "slot", "to move");
        long toCopy = 0;
        long toRelease = 0;
        for (Shard shard : staying) {
            List<Node> kept = topology.members(shard).stream()
                    .filter(node -> isUsable(node) && !topology.isLeaving(node.id()))
                    .toList();
            toCopy += Math.max(0, 1 + size.replicas() - kept.size())
                    + shard.replicas().stream()
                            .filter(topology.joining()::contains)
                            .count();
            toRelease += shard.members().size() - Math.min(kept.size(), 1 + size.replicas());
        }
        if (staying.size() <= size.shards()) { // before that, nobody knows which shards stay
            add(parts, toCopy, "replica", "to fill");
            add(parts, toRelease, "node", "to release");
        }
        long usable = topology.nodes().stream()
                .filter(node ->
                        isUsable(node) && (topology.shardOf(node.id()) != null || report.state(node) != NodeState.DOWN))
                .count();
        add(parts, size.members() - usable, "more node", "to start");
        topology.nodes().stream()
                .filter(node -> size.members() > usable && topology.drained().contains(node.id()))
                .findFirst()
                .ifPresent(node -> parts.add("or use a drained one: torc cluster drain --undo " + node.address()));
        topology.shards().stream()
                .flatMap(shard -> topology.members(shard).stream())
                .filter(node -> report.state(node) == NodeState.DOWN)
                .findFirst()
                .ifPresent(node -> parts.add(node.address() + " does not answer"));
        return parts.isEmpty() ? "nothing" : String.join(", ", parts);
    }

    private boolean isUsable(Node node) {
        return size.admits(report.places().of(node)) && !topology.drained().contains(node.id());
    }

    private static void add(List<String> parts, long count, String what, String work) {
        if (count > 0) {
            parts.add(Plural.grouped(count, what) + " " + work);
        }
    }
}
