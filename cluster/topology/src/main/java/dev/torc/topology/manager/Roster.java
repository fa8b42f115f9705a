package dev.torc.topology.manager;

import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.Place;
import dev.torc.topology.Places;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the active manager knows of the nodes in one turn: where they run, who is free, and who may leave its shard. */
record Roster(View view, Probes probes, Timing timing, Plan plan, long nowNanos) implements Places {
    /** Returns the number of shards to form the cluster with. */
    int shards() {
        Size size = view.size.value();
        return size == null ? plan.shards() : size.shards();
    }

    /** Returns the number of replicas that each shard should have. */
    int replicas() {
        Size size = view.size.value();
        return size == null ? plan.replicas() : size.replicas();
    }

    @Override
    public Place of(Node node) {
        Mirror<Place> mirror = view.places.get(node.process());
        return Objects.requireNonNullElse(mirror == null ? null : mirror.value(), Place.NONE);
    }

    /** Returns whether the cluster's size lets a node be in a shard. */
    boolean admits(Node node) {
        Size size = view.size.value();
        return size == null || size.admits(of(node));
    }

    @Nullable Lease lease(Shard shard) {
        Mirror<Lease> mirror = view.leases.get(shard.id());
        return mirror == null ? null : mirror.value();
    }

    /** Returns the running nodes that a shard may get. */
    List<Node> spares(Topology topology) {
        return topology.spares().stream()
                .filter(node -> !topology.drained().contains(node.id()) && admits(node) && isRunning(node))
                .toList();
    }

    boolean isRunning(Node node) {
        Pulse pulse = recentPulse(node);
        return pulse != null
                && pulse.process().equals(node.process())
                && !probes.isGone(node.process())
                && !pulse.health().isLoading();
    }

    /** Returns whether a node answers, reaches the coordination service and has no objection to its state. */
    boolean isCoordinated(Node node) {
        Pulse pulse = recentPulse(node);
        return pulse != null && pulse.process().equals(node.process()) && pulse.coordinated();
    }

    boolean isLoading(Node node) {
        Pulse pulse = recentPulse(node);
        return pulse != null && pulse.health().isLoading();
    }

    private @Nullable Pulse recentPulse(Node node) {
        return probes.pulseSince(node.id(), nowNanos - 2 * timing.renewalNanos());
    }

    /** Returns the node with the longest journal among those that bring keys to a new cluster. */
    Optional<Node> withStandaloneData(Collection<Node> nodes) {
        return nodes.stream()
                .filter(node -> recentPulse(node) instanceof Pulse pulse
                        && pulse.dataOf().equals(Pulse.STANDALONE))
                .max(Comparator.comparing(node -> Objects.requireNonNull(recentPulse(node))));
    }

    /** Returns the highest epoch in the journals of some nodes. */
    long journalEpoch(Collection<Node> nodes) {
        return nodes.stream()
                .map(node -> probes.pulseSince(node.id(), 0))
                .mapToLong(pulse -> pulse == null ? 0 : pulse.journalEpoch())
                .max()
                .orElse(0);
    }

    /**
     * Returns whether the replicas that stay are all in sync, and enough for writes that wait for replicas. The list of
     * a new primary still contains the replicas of the last one, so each replica must also answer.
     */
    boolean suffice(List<String> staying, Lease lease) {
        return lease.isHeld()
                && lease.inSync().stream().map(Node::idOf).toList().containsAll(staying)
                && staying.size() >= lease.acks()
                && staying.stream().allMatch(other -> probes.silentNanos(other) < timing.probeNanos());
    }

    /** Returns whether a lease counts on a node. */
    static boolean isNeeded(String node, Lease lease) {
        return Node.idOf(lease.primary()).equals(node)
                || lease.inSync().stream()
                        .anyMatch(process -> Node.idOf(process).equals(node));
    }
}
