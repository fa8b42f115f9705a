package dev.torc.topology.manager;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.NewShard;
import dev.torc.topology.placement.MemberPlacement;
import dev.torc.topology.placement.SlotPlacement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Forms the cluster, gives nodes to shards that lack replicas, and keeps the topology's nodes as they registered
 * themselves.
 */
final class ReplicaPlacement {
    private final Probes probes;
    private final Clocks clocks;
    private final Timing timing;
    private final Plan plan;
    private int lastCount;
    private long lastJoinNanos;

    ReplicaPlacement(Probes probes, Clocks clocks, Timing timing, Plan plan) {
        this.probes = probes;
        this.clocks = clocks;
        this.timing = timing;
        this.plan = plan;
    }

    void tick(MirrorFolder<Node> registered, MirrorFolder<Lease> leases, Draft draft) {
        if (draft.isFull()) {
            return;
        }
        List<Node> nodes = registered.all().values().stream()
                .map(Mirror::value)
                .filter(Objects::nonNull)
                .toList();
        adoptRegistrations(nodes, registered, draft);
        if (draft.topology().isFormed()) {
            keepReplaced(draft);
            fillShards(leases, draft);
            welcome(leases, draft);
        } else {
            form(draft);
        }
    }

    private void adoptRegistrations(List<Node> nodes, MirrorFolder<Node> registered, Draft draft) {
        Topology topology = draft.topology();
        List<Node> next = new ArrayList<>(nodes);
        Set<String> ids = nodes.stream().map(Node::id).collect(Collectors.toSet());
        for (Node known : topology.nodes()) {
            // A member stays, whatever became of its registration.
            if (topology.shardOf(known.id()) != null && !ids.contains(known.id())) {
                next.add(known);
            }
        }
        for (Node node : nodes) {
            Mirror<Node> mirror = registered.get(node.id());
            if (mirror != null
                    && topology.shardOf(node.id()) == null
                    && probes.silentNanos(node.id()) > 10 * timing.replacementNanos()) {
                next.remove(node);
                draft.add(
                        "spare " + node.id() + " is forgotten",
                        new Change.Delete(Paths.node(node.id()), mirror.version()));
            }
        }
        if (!new HashSet<>(next).equals(new HashSet<>(topology.nodes()))) {
            draft.add("nodes changed", topology.withNodes(next));
        }
    }

    /**
     * Forms the cluster when all nodes that the plan needs have loaded their files. After a while without another one
     * it begins with fewer replicas.
     */
    private void form(Draft draft) {
        long now = clocks.nanos();
        List<Node> running =
                draft.topology().nodes().stream().filter(this::isRunning).toList();
        if (running.size() != lastCount || draft.topology().nodes().stream().anyMatch(this::isLoading)) {
            lastCount = running.size();
            lastJoinNanos = now;
        }
        boolean isComplete = running.size() >= plan.shards() * (1 + plan.replicas());
        if (running.size() < plan.shards() || !isComplete && now - lastJoinNanos < 3 * timing.nodeTimeoutNanos()) {
            return;
        }
        List<Shard> shards = new ArrayList<>();
        List<Change> leases = new ArrayList<>();
        for (List<Node> group : MemberPlacement.form(running, plan.shards(), plan.replicas())) {
            long journalEpoch =
                    group.stream().mapToLong(this::journalEpoch).max().orElse(0);
            NewShard formed =
                    NewShard.of("shard-" + (shards.size() + 1), group, journalEpoch, Lease.State.HELD, timing);
            shards.add(formed.shard());
            leases.add(formed.grant());
        }
        int[] weights = new int[shards.size()];
        Arrays.fill(weights, 1);
        int[] nobody = new int[SlotPlacement.SLOTS];
        Arrays.fill(nobody, SlotPlacement.NOBODY);
        int[] owners = SlotPlacement.place(shards.stream().map(Shard::id).toList(), weights, nobody);
        draft.add(
                "the cluster is formed of " + shards.size() + " shards",
                draft.topology().with(shards, owners),
                leases.toArray(Change[]::new));
    }

    /** Lets nodes that were drained stay where their shard has not enough replicas without them. */
    private void keepReplaced(Draft draft) {
        Topology topology = draft.topology();
        List<String> replaced = new ArrayList<>(topology.replaced());
        replaced.removeIf(node -> {
            Shard shard = Objects.requireNonNull(topology.shardOf(node));
            long others = shard.members().stream()
                    .filter(other -> !topology.isLeaving(other))
                    .count();
            return others < 1 + plan.replicas();
        });
        if (!draft.isFull() && replaced.size() < topology.replaced().size()) {
            draft.add("nodes that were drained stay where they are", topology.withReplaced(replaced));
        }
    }

    /**
     * Adds a spare where a replica is missing, has been silent for long, or is drained. The old replica leaves only
     * when nobody counts on it any more: until the new one is in sync, the shard has one node more. A lost replica
     * keeps its place until there is a spare, also while a drained one is about to leave.
     */
    private void fillShards(MirrorFolder<Lease> leases, Draft draft) {
        for (Shard shard : draft.topology().shards()) {
            Mirror<Lease> mirror = leases.get(shard.id());
            Lease lease = mirror == null ? null : mirror.value();
            if (draft.isFull() || lease == null || shard.weight() == 0) {
                continue;
            }
            Set<String> drained =
                    shard.members().stream().filter(draft.topology()::isLeaving).collect(Collectors.toSet());
            List<String> replicas = new ArrayList<>(shard.replicas());
            List<String> leaving = replicas.stream()
                    .filter(replica ->
                            drained.contains(replica) || probes.silentNanos(replica) > timing.replacementNanos())
                    .toList();
            // A drained primary becomes a replica, and leaves as one.
            int wanted = plan.replicas() + (drained.contains(shard.primary()) ? 1 : 0);
            Optional<Node> spare = replicas.size() - leaving.size() < wanted
                    ? MemberPlacement.best(present(shard, leaving, draft.topology()), spares(draft.topology()))
                    : Optional.empty();
            spare.ifPresent(node -> replicas.add(node.id()));
            for (String replica : leaving) {
                long staying = replicas.stream()
                        .filter(other -> !drained.contains(other))
                        .count();
                boolean suffices =
                        drained.contains(replica) ? othersSuffice(replicas, drained, lease) : staying > plan.replicas();
                if (suffices && !isNeeded(replica, lease)) {
                    replicas.remove(replica);
                }
            }
            if (!replicas.equals(shard.replicas())) {
                String reason = shard.id() + " has the replicas " + replicas + " instead of " + shard.replicas();
                Set<String> joining = new HashSet<>(draft.topology().joining());
                spare.ifPresent(node -> joining.add(node.id()));
                draft.add(
                        reason,
                        draft.topology().with(shard.withReplicas(replicas)).withJoining(joining));
            }
        }
    }

    /** Notes which replicas have joined: those in sync, and those that say that they have had all data. */
    private void welcome(MirrorFolder<Lease> leases, Draft draft) {
        Set<String> joining = new HashSet<>(draft.topology().joining());
        for (Shard shard :
                joining.isEmpty() ? List.<Shard>of() : draft.topology().shards()) {
            Mirror<Lease> mirror = leases.get(shard.id());
            Lease lease = mirror == null ? null : mirror.value();
            if (lease != null && lease.epoch() == shard.epoch()) {
                lease.inSync().forEach(process -> joining.remove(Node.idOf(process)));
            }
            joining.removeIf(node -> hasDataOf(shard, node));
        }
        if (!draft.isFull() && !joining.equals(draft.topology().joining())) {
            draft.add("replicas have joined", draft.topology().withJoining(joining));
        }
    }

    private boolean hasDataOf(Shard shard, String node) {
        Pulse pulse = probes.pulseSince(node, 0);
        return pulse != null && shard.members().contains(node) && pulse.dataOf().equals(shard.id());
    }

    /**
     * Returns whether all remaining replicas are in sync, and enough for writes that wait for replicas. The list of a
     * new primary still contains the replicas of the last one, so each replica must also answer.
     */
    private boolean othersSuffice(List<String> replicas, Set<String> drained, Lease lease) {
        List<String> inSync = lease.inSync().stream().map(Node::idOf).toList();
        List<String> others =
                replicas.stream().filter(other -> !drained.contains(other)).toList();
        return lease.isHeld()
                && inSync.containsAll(others)
                && others.size() >= lease.acks()
                && others.stream().allMatch(other -> probes.silentNanos(other) < timing.probeNanos());
    }

    private static List<Node> present(Shard shard, List<String> lost, Topology topology) {
        return shard.members().stream()
                .filter(member -> !lost.contains(member))
                .map(topology::node)
                .filter(Objects::nonNull)
                .toList();
    }

    private static boolean isNeeded(String node, Lease lease) {
        return Node.idOf(lease.primary()).equals(node)
                || lease.inSync().stream()
                        .anyMatch(process -> Node.idOf(process).equals(node));
    }

    private Collection<Node> spares(Topology topology) {
        return topology.nodes().stream()
                .filter(node -> topology.shardOf(node.id()) == null
                        && !topology.drained().contains(node.id())
                        && isRunning(node))
                .toList();
    }

    private boolean isRunning(Node node) {
        Pulse pulse = probes.pulseSince(node.id(), clocks.nanos() - 2 * timing.renewalNanos());
        return pulse != null
                && pulse.process().equals(node.process())
                && !pulse.health().isLoading();
    }

    private boolean isLoading(Node node) {
        Pulse pulse = probes.pulseSince(node.id(), clocks.nanos() - 2 * timing.renewalNanos());
        return pulse != null && pulse.health().isLoading();
    }

    private long journalEpoch(Node node) {
        Pulse pulse = probes.pulseSince(node.id(), 0);
        return pulse == null ? 0 : pulse.journalEpoch();
    }
}
