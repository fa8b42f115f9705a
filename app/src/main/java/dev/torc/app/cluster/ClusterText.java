package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.store.hashing.SlotSet;
import dev.torc.text.Plural;
import dev.torc.topology.Health;
import dev.torc.topology.Node;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.Topology.SlotRange;
import java.io.IOException;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats parts of a cluster's state for people, and finds the parts that people name. */
final class ClusterText {
    private ClusterText() {}

    /**
     * Returns the node with this address or id. If several have had the address, it is the one that started last.
     *
     * @throws IOException if there is no such node
     */
    static Node node(ClusterReport report, String name) throws IOException {
        return report.topology().nodes().stream()
                .filter(node -> node.id().equals(name) || node.address().equals(name))
                .max(Comparator.comparingLong(Node::start))
                .orElseThrow(() -> new IOException("there is no node '" + name + "' (expected: one of "
                        + report.topology().nodes().stream()
                                .map(Node::address)
                                .sorted()
                                .collect(Collectors.joining(", "))
                        + ")"));
    }

    /**
     * Returns the replica that takes over in a failover.
     *
     * @param name its address or id; null for any replica in sync
     */
    static Node successor(ClusterReport report, Shard shard, @Nullable String name) throws IOException {
        List<Node> ready = report.inSync(shard);
        if (ready.isEmpty()) {
            throw new IOException(shard.id() + " has no replica in sync. See torc cluster status");
        }
        String addresses = ready.stream().map(Node::address).collect(Collectors.joining(", "));
        if (name == null) {
            return ready.stream()
                    .filter(node -> priority(report, node) > 0)
                    .min(Comparator.comparingInt(node -> priority(report, node)))
                    .orElseThrow(() -> new IOException(shard.id() + " has only replicas of priority 0 in sync: "
                            + addresses + ". Raise replica-priority there, or name one in 'torc cluster failover'"));
        }
        return ready.stream()
                .filter(node -> node.id().equals(name) || node.address().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IOException(name + " is not an in-sync replica (expected: one of " + addresses + ")"));
    }

    static int priority(ClusterReport report, Node node) {
        return report.pulses().get(node.id()) instanceof Pulse pulse
                ? pulse.health().priority()
                : Health.USUAL_PRIORITY;
    }

    static SlotSet slots(Topology topology, String shard) {
        BitSet slots = new BitSet();
        topology.slots(shard).forEach(range -> slots.set(range.first(), range.last() + 1));
        return SlotSet.of(slots);
    }

    static int slotCount(Topology topology, String shard) {
        return SlotRange.count(topology.slots(shard));
    }

    /** Returns a node's state as text. A drained node is no spare, since no shard may use it. */
    static String state(ClusterReport report, Node node) {
        NodeState state = report.state(node);
        return state == NodeState.SPARE && report.topology().drained().contains(node.id()) ? "drained" : of(state);
    }

    /** Returns a constant's name in lower case, with blanks. */
    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns a duration as text, rounded to one unit. */
    static String duration(long nanos) {
        long seconds = Math.round(nanos / 1e9);
        return seconds < 120
                ? Plural.grouped(seconds, "second")
                : seconds < 7_200
                        ? Plural.grouped(Math.round(seconds / 60.0), "minute")
                        : Plural.grouped(Math.round(seconds / 3600.0), "hour");
    }
}
