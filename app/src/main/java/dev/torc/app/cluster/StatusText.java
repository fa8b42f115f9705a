package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.terminal.TextTable;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import java.util.ArrayList;
import java.util.List;

/** Formats a cluster's health for a terminal: first whether all is well, then each shard, then the advice. */
record StatusText(ClusterHealth health, String cluster, ShownLoad load) {
    List<String> lines() {
        ClusterReport report = health.report();
        List<String> lines = report.topology().isFormed() ? shards(report) : unformed(report);
        for (Advice advice : health.advice()) {
            lines.add("");
            advice.text().lines().forEach(lines::add);
        }
        return lines;
    }

    private List<String> unformed(ClusterReport report) {
        List<String> lines = new ArrayList<>();
        lines.add("Cluster " + cluster + " is not formed yet: "
                + Plural.grouped(report.topology().nodes().size(), "node") + " so far."
                + " Start more: torc server --cluster-managers ... --cluster-name " + cluster);
        for (Node node : report.topology().nodes()) {
            if (report.state(node) == NodeState.DOWN) {
                lines.add(node.address() + " does not answer. The managers' log says why, if it runs.");
            }
        }
        return lines;
    }

    private List<String> shards(ClusterReport report) {
        List<String> lines = new ArrayList<>();
        long waiting = report.topology().shards().stream()
                .filter(shard -> !report.state(shard).hasPrimary())
                .count();
        lines.add("Cluster " + cluster + ": "
                + Plural.grouped(report.topology().shards().size(), "shard") + ", "
                + Plural.grouped(report.topology().nodes().size(), "node") + ". "
                + (waiting == 0 ? "All slots are served." : Plural.grouped(waiting, "shard") + " without a primary."));
        TextTable table = TextTable.ofWords()
                .row("shard", "state", "slots", "primary", "replicas in sync", "epoch", "ops/s", "memory");
        for (Shard shard : report.topology().shards()) {
            table.row(
                    shard.id(),
                    ClusterText.of(report.state(shard)),
                    Integer.toString(ClusterText.slotCount(report.topology(), shard.id())),
                    report.topology().primary(shard).address(),
                    report.inSync(shard).size() + " of " + shard.replicas().size(),
                    Long.toString(shard.epoch()),
                    load.operations(shard),
                    load.memory(shard));
        }
        lines.addAll(table.lines());
        List<String> advice = load.advice();
        if (!advice.isEmpty()) {
            lines.add("");
            lines.addAll(advice);
        }
        return lines;
    }
}
