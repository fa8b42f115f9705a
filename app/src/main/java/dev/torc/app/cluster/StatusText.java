package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.manager.ClusterReport.ShardState;
import dev.torc.terminal.TextTable;
import dev.torc.text.Plural;
import dev.torc.topology.Lease;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.Places;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Resizing;
import dev.torc.topology.placement.Separation;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats a cluster's state for people: first whether all is well, then each shard, then what the operator has to do.
 */
record StatusText(ClusterReport report, String cluster, ShownLoad load) {
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (!report.topology().isFormed()) {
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
        new RiskText(report).all().forEach(paragraph -> lines.addAll(List.of("", paragraph)));
        int toMove = new SlotsToMove(report.topology()).count();
        if (toMove > 0) {
            lines.add("");
            lines.add(
                    Plural.grouped(toMove, "slot") + " still to be moved. torc cluster rebalance shows the progress.");
        }
        Size size = report.size();
        if (size != null && size.isWanted()) {
            lines.add("");
            lines.add("The cluster is resizing to " + SizeText.of(size) + ". Left to do: "
                    + new SizeText(report, size).left() + ".");
        }
        for (Shard shard : report.topology().shards()) {
            explain(shard, lines);
            explainMachines(shard, lines);
        }
        return lines;
    }

    /**
     * Names a machine that has two nodes of a shard. A cluster on the loopback address is a trial, and needs no hint.
     */
    private void explainMachines(Shard shard, List<String> lines) {
        Topology topology = report.topology();
        Places places = report.places();
        List<Node> crowded = Separation.crowded(shard, topology, places);
        if (crowded.isEmpty() || shard.weight() == 0) {
            return;
        }
        String name = places.of(crowded.getFirst()).machine();
        String machine = name.isEmpty() ? crowded.getFirst().host() : name;
        if (machine.equals("127.0.0.1")) {
            return;
        }
        Lease lease = report.leases().get(shard.id());
        List<Shard> partners = Separation.mayExchange(shard, lease) ? Resizing.staying(topology) : List.of();
        boolean isRepaired = shard.members().stream().anyMatch(topology::isLeaving)
                || Separation.find(shard, topology, places, report.idleSpares(), partners)
                        .isPresent();
        lines.add("");
        lines.add(shard.id() + " has more than one node on the machine " + machine + ". "
                + (isRepaired
                        ? "The managers separate them once the cluster is stable."
                        : "No better placement is possible: start a node on another machine."));
    }

    private Timing timing(Shard shard) {
        Lease lease = report.leases().get(shard.id());
        return lease == null ? Timing.DEFAULT : lease.timing();
    }

    private boolean othersHaveReplicas() {
        return report.topology().shards().stream()
                .anyMatch(shard -> !shard.replicas().isEmpty());
    }

    private void explain(Shard shard, List<String> lines) {
        List<Node> inSync = report.inSync(shard);
        Lineage.Evidence evidence = report.lineage().waiting().get(shard.id());
        if (evidence != null) {
            lines.add("");
            lines.addAll(new RebuildText(report, shard).lines(evidence));
        } else if (report.state(shard) == ShardState.REVIEW && !inSync.isEmpty()) {
            lines.add("");
            lines.add(shard.id() + " is not served. " + inSync.getFirst().address()
                    + " is in sync, but no manager reaches it. Fix the network between them, and it takes over.");
        } else if (report.state(shard) == ShardState.REVIEW) {
            lines.add("");
            lines.add(
                    shard.id()
                            + " NEEDS A DECISION. No running node is known to have its newest data, so its slots are not served.");
            for (Node node : report.members(shard)) {
                if (report.state(node) == NodeState.DOWN) {
                    lines.add(new MissingNodes(report, shard).advice(node, "does not answer"));
                }
            }
            long lost = report.lostBytes(shard);
            if (lost >= 0) {
                lines.add("  torc cluster continue " + shard.id()
                        + "          continues with the latest available data. "
                        + (lost == 0
                                ? "The last second of changes may be lost."
                                : "At least " + Plural.grouped(lost, "byte") + " of changes are lost,"
                                        + " not counting values over 32 KB or the last second."));
                lines.add("  torc cluster continue " + shard.id()
                        + " --empty  continues without data. All of it is lost.");
            }
        } else {
            if (report.state(shard) == ShardState.FAILING_OVER && inSync.isEmpty()) {
                lines.add("");
                lines.add(shard.id() + " has no replica in sync. The managers wait up to "
                        + ClusterText.duration(timing(shard).recoveryNanos())
                        + " for missing nodes, and then promote a node or ask for your decision.");
            }
            if (shard.replicas().isEmpty() && shard.weight() > 0 && othersHaveReplicas()) {
                lines.add("");
                lines.add(shard.id() + " has no replica, unlike other shards. Start another node to add one.");
            }
            for (Node node : report.members(shard)) {
                NodeState state = report.state(node);
                if (state == NodeState.DOWN || state == NodeState.ISOLATED) {
                    lines.add("");
                    lines.add(shard.id() + ": " + node.address()
                            + (state == NodeState.DOWN
                                    ? " does not answer. Start it, or check the network if it is running; a spare takes its place after "
                                            + ClusterText.duration(timing(shard).replacementNanos())
                                            + ", if there is one."
                                    : " runs, but does not reach the managers."));
                } else if (state == NodeState.CATCHING_UP && report.state(shard).hasPrimary()) {
                    lines.add("");
                    lines.add(shard.id() + ": " + node.address()
                            + " is not in sync yet. Wait for it to catch up, or check its log.");
                }
            }
        }
        for (Node node : report.members(shard)) {
            Pulse pulse = report.pulses().get(node.id());
            if (pulse != null && pulse.health().isLoading()) {
                lines.add("");
                lines.add(shard.id() + ": " + node.address() + " loads its data ("
                        + pulse.health().loadedPercent() + " %). "
                        + (report.state(shard) == ShardState.FAILING_OVER
                                ? "The shard may wait for it, as it may have the newest data: torc cluster continue "
                                        + shard.id() + " continues without it."
                                : "It rejoins when it is done."));
            }
        }
        if (report.state(shard) == ShardState.READ_ONLY) {
            lines.add("");
            lines.add(shard.id()
                    + (report.lacksReplicas(shard)
                            ? " cannot acknowledge writes: they wait for more replicas than follow its primary"
                                    + " (min-replicas-to-ack). Start the missing nodes, or accept unreplicated writes: torc cluster config set min-replicas-to-ack 0"
                            : " takes no writes: its primary cannot store them, and no other node could take over. See"
                                    + " its log; usually the disk is full."));
        }
        if (report.requests().containsKey(shard.id())) {
            lines.add(shard.id() + ": the managers have the request '"
                    + ClusterText.of(report.requests().get(shard.id()).kind()) + "', and have not carried it out yet.");
        }
    }
}
