package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.topology.Lineage.Evidence;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import java.util.ArrayList;
import java.util.List;

/** Tells the operator what to do about a shard that waits because the managers had lost their state. */
record RebuildText(ClusterReport report, Shard shard) {
    List<String> lines(Evidence evidence) {
        return evidence == Evidence.CONFLICTING ? conflicting() : incomplete();
    }

    private List<String> incomplete() {
        MissingNodes nodes = new MissingNodes(report, shard);
        List<Node> missing = nodes.all();
        if (missing.isEmpty()) {
            return List.of(
                    shard.id() + " is about to get a primary. The managers have rebuilt their state from the nodes.");
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                shard.id()
                        + " NEEDS A DECISION. The managers have rebuilt their state from the nodes, but a missing node may have newer data.");
        missing.forEach(node -> lines.add(nodes.advice(node, "has not reported")));
        if (report.members(shard).stream().anyMatch(nodes::hasReported)) {
            lines.add(command("          uses the newest data of the running nodes, which may be stale."));
            lines.add(command(" --empty  deletes the shard's data."));
        } else {
            lines.add(command(" --empty  gives up the shard's data, and needs a running spare node."));
        }
        return lines;
    }

    private List<String> conflicting() {
        List<String> lines = new ArrayList<>();
        lines.add(
                shard.id()
                        + " NEEDS A DECISION. Its slots were served under an outdated topology, so the nodes' data has diverged.");
        for (Node node : report.members(shard)) {
            String role =
                    node.id().equals(shard.primary()) ? ", the last primary before the managers were restored" : "";
            lines.add(
                    new MissingNodes(report, shard).hasReported(node)
                            ? command(" --with " + node.address() + "  keeps the data of this node" + role + ".")
                            : "  " + node.address() + " has not reported. Start it if you want its data.");
        }
        lines.add(command(" --empty  deletes the shard's data, so that no stale value is served."));
        return lines;
    }

    private String command(String rest) {
        return "  torc cluster continue " + shard.id() + rest;
    }
}
