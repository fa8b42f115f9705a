package dev.torc.topology.manager;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.PatchingCoordination;
import dev.torc.topology.Paths;
import dev.torc.topology.Peers;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells a standby manager whether it reaches the cluster better than the active one does.
 *
 * <p>The active manager publishes the nodes that do not answer it. This check probes only those. If one answers, it
 * probes all nodes, and compares what each manager cannot reach. The first difference in this order decides:
 *
 * <ol>
 *   <li>listed replicas of the shards that need a failover;
 *   <li>primaries of these shards, which may have been restarted;
 *   <li>all primaries;
 *   <li>all nodes.
 * </ol>
 *
 * <p>Both managers would come to the same result, and a tie changes nothing, so leadership does not flap, even when a
 * node is unreachable for both.
 */
final class ReachabilityCheck {
    private final Coordination coordination;
    private final Clocks clocks;
    private final Timing timing;
    private final Consumer<String> log;
    private final Probes probes;
    private final Mirror<FailedNodes> failed;
    private final MirrorFolder<Lease> leases;

    /** Null while the active manager reaches all nodes. */
    private @Nullable Mirror<Topology> topology;

    /** Time since which this manager has reached the cluster better, or 0 if it does not. */
    private long betterSinceNanos;

    ReachabilityCheck(
            Coordination service,
            Peers peers,
            Clocks clocks,
            Timing timing,
            MirrorFolder<Lease> leases,
            Consumer<String> log) {
        this.leases = leases;
        this.coordination = new PatchingCoordination(service);
        this.clocks = clocks;
        this.timing = timing;
        this.log = log;
        this.probes = new Probes(peers, clocks, timing);
        this.failed = mirror(Paths.FAILED, FailedNodes::decode);
    }

    private <T> Mirror<T> mirror(String path, Function<byte[], T> decoder) {
        return new Mirror<>(coordination, clocks, path, decoder, timing.recoveryNanos(), log);
    }

    /**
     * Returns whether this manager should take over. It must have been better for a node timeout, because the active
     * manager needs a moment to notice that a node is back.
     */
    boolean tick(long now) {
        boolean isBetter = look(now);
        betterSinceNanos = !isBetter ? 0 : betterSinceNanos == 0 ? now : betterSinceNanos;
        return isBetter && now - betterSinceNanos >= timing.nodeTimeoutNanos();
    }

    private boolean look(long now) {
        failed.tick(now);
        FailedNodes told = failed.value();
        if (told == null || told.ids().isEmpty()) {
            closeTopology();
            return false;
        }
        if (topology == null) {
            topology = mirror(Paths.TOPOLOGY, TopologyFormat::decode);
        }
        topology.tick(now);
        Topology cluster = topology.value();
        return cluster != null && compare(cluster, told.ids(), now);
    }

    private boolean compare(Topology cluster, Set<String> missedThere, long now) {
        List<Node> doubtful = cluster.nodes().stream()
                .filter(node -> missedThere.contains(node.id()))
                .toList();
        if (doubtful.stream().noneMatch(node -> reaches(node.id(), now))) {
            probes.tick(doubtful, cluster.epoch(), now);
            return false;
        }
        probes.tick(cluster.nodes(), cluster.epoch(), now);
        List<Lease> stalled = stalled(missedThere, now);
        List<List<String>> ranks = List.of(
                stalled.stream()
                        .flatMap(lease -> lease.inSync().stream())
                        .map(Node::idOf)
                        .toList(),
                stalled.stream().map(Lease::primary).map(Node::idOf).toList(),
                cluster.shards().stream().map(Shard::primary).toList(),
                cluster.nodes().stream().map(Node::id).toList());
        for (List<String> nodes : ranks) {
            long there = nodes.stream().filter(missedThere::contains).count();
            long here = nodes.stream().filter(node -> !reaches(node, now)).count();
            if (here != there) {
                return here < there;
            }
        }
        return false;
    }

    /** Returns the leases that nobody renews, or whose primary neither manager reaches. */
    private List<Lease> stalled(Set<String> missedThere, long now) {
        List<Lease> stalled = new ArrayList<>();
        for (Mirror<Lease> mirror : leases.all().values()) {
            Lease lease = mirror.value();
            if (lease == null) {
                continue;
            }
            String primary = Node.idOf(lease.primary());
            boolean isLate = now - mirror.seenNanos() >= 2 * timing.renewalNanos();
            if (isLate || (missedThere.contains(primary) && !reaches(primary, now))) {
                stalled.add(lease);
            }
        }
        return stalled;
    }

    /** Another node may answer at a node's address, as it does after the node's folder was emptied. */
    private boolean reaches(String node, long now) {
        Pulse pulse = probes.pulseSince(node, now - 2 * timing.renewalNanos());
        return pulse != null && Node.idOf(pulse.process()).equals(node);
    }

    private void closeTopology() {
        if (topology != null) {
            topology.close();
            topology = null;
        }
    }

    void close() {
        closeTopology();
        failed.close();
    }
}
