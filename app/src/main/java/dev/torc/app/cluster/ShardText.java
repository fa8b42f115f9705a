package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.manager.ClusterReport.ShardState;
import dev.torc.text.Plural;
import dev.torc.topology.Lease;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.Places;
import dev.torc.topology.Pulse;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Resizing;
import dev.torc.topology.placement.Separation;
import java.util.ArrayList;
import java.util.List;

/** Explains a shard's state, and what to do about it. */
record ShardText(ClusterReport report, Shard shard) {
    List<String> paragraphs() {
        List<String> paragraphs = new ArrayList<>();
        if (report.lineage().waiting().get(shard.id()) instanceof Lineage.Evidence evidence) {
            paragraphs.add(String.join("\n", new RebuildText(report, shard).lines(evidence)));
        } else if (!report.state(shard).hasPrimary() && hasOnlyPriorityZero()) {
            paragraphs.add(
                    shard.id() + " is not served, because its in-sync replicas have priority 0. Start its primary,"
                            + " raise replica-priority on "
                            + report.inSync(shard).getFirst().address()
                            + ", or promote one with: torc cluster continue " + shard.id());
        } else if (report.state(shard) == ShardState.REVIEW) {
            paragraphs.add(review());
        } else {
            addMissingReplicas(paragraphs);
        }
        addLoadingNodes(paragraphs);
        if (report.state(shard) == ShardState.READ_ONLY) {
            paragraphs.add(shard.id()
                    + (report.lacksReplicas(shard)
                            ? " cannot acknowledge writes: they wait for more replicas than follow its primary"
                                    + " (min-replicas-to-ack). Start the missing nodes, or accept unreplicated writes: torc cluster config set min-replicas-to-ack 0"
                            : " takes no writes: its primary cannot store them, and no other node could take over. See"
                                    + " its log; usually the disk is full."));
        }
        if (report.requests().get(shard.id()) instanceof Request request) {
            paragraphs.add(shard.id() + ": the managers have the request '" + ClusterText.of(request.kind())
                    + "', and have not carried it out yet.");
        }
        addSharedMachine(paragraphs);
        return paragraphs;
    }

    private boolean hasOnlyPriorityZero() {
        List<Node> inSync = report.inSync(shard);
        return !inSync.isEmpty() && inSync.stream().allMatch(node -> ClusterText.priority(report, node) == 0);
    }

    private String review() {
        List<Node> inSync = report.inSync(shard);
        if (!inSync.isEmpty()) {
            return shard.id() + " is not served. " + inSync.getFirst().address()
                    + " is in sync, but no manager reaches it. Fix the network between them, and it takes over.";
        }
        List<String> lines = new ArrayList<>();
        lines.add(shard.id()
                + " NEEDS A DECISION. No running node is known to have its newest data, so its slots are not served.");
        for (Node node : report.members(shard)) {
            if (report.state(node) == NodeState.DOWN) {
                lines.add(new MissingNodes(report, shard).advice(node, "does not answer"));
            }
        }
        long lost = report.lostBytes(shard);
        if (lost >= 0) {
            lines.add("  torc cluster continue " + shard.id() + "          continues with the latest available data. "
                    + (lost == 0
                            ? "The last second of changes may be lost."
                            : "At least " + Plural.grouped(lost, "byte") + " of changes are lost,"
                                    + " not counting values over 32 KB or the last second."));
            lines.add("  torc cluster continue " + shard.id() + " --empty  continues without data. All of it is lost.");
        }
        return String.join("\n", lines);
    }

    private void addMissingReplicas(List<String> paragraphs) {
        Timing timing = report.leases().get(shard.id()) instanceof Lease lease ? lease.timing() : Timing.DEFAULT;
        if (report.state(shard) == ShardState.FAILING_OVER
                && report.inSync(shard).isEmpty()) {
            paragraphs.add(shard.id() + " has no replica in sync. The managers wait up to "
                    + ClusterText.duration(timing.recoveryNanos())
                    + " for missing nodes, and then promote a node or ask for your decision.");
        }
        if (shard.replicas().isEmpty()
                && shard.weight() > 0
                && report.topology().shards().stream()
                        .anyMatch(other -> !other.replicas().isEmpty())) {
            paragraphs.add(shard.id() + " has no replica, unlike other shards. Start another node to add one.");
        }
        for (Node node : report.members(shard)) {
            String subject = shard.id() + ": " + node.address();
            NodeState state = report.state(node);
            if (state == NodeState.DOWN) {
                paragraphs.add(subject + " does not answer. Start it, or check the network if it is running;"
                        + " a spare takes its place after " + ClusterText.duration(timing.replacementNanos())
                        + ", if there is one.");
            } else if (state == NodeState.ISOLATED) {
                paragraphs.add(subject + " runs, but does not reach the managers.");
            } else if (state == NodeState.CATCHING_UP && report.state(shard).hasPrimary()) {
                paragraphs.add(subject + " is not in sync yet. Wait for it to catch up, or check its log.");
            }
        }
    }

    private void addLoadingNodes(List<String> paragraphs) {
        for (Node node : report.members(shard)) {
            if (report.pulses().get(node.id()) instanceof Pulse pulse
                    && pulse.health().isLoading()) {
                paragraphs.add(shard.id() + ": " + node.address() + " loads its data ("
                        + pulse.health().loadedPercent() + " %). "
                        + (report.state(shard) == ShardState.FAILING_OVER
                                ? "The shard may wait for it, as it may have the newest data: torc cluster continue "
                                        + shard.id() + " continues without it."
                                : "It rejoins when it is done."));
            }
        }
    }

    /**
     * Names a machine that has two nodes of a shard. A cluster on the loopback address is a trial, and needs no hint.
     */
    private void addSharedMachine(List<String> paragraphs) {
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
        paragraphs.add(shard.id() + " has more than one node on the machine " + machine + ". "
                + (isRepaired
                        ? "The managers separate them once the cluster is stable."
                        : "No better placement is possible: start a node on another machine."));
    }
}
