package dev.torc.topology.manager;

import dev.torc.text.Plural;
import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Place;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.NewShard;
import dev.torc.topology.placement.MemberPlacement;
import dev.torc.topology.placement.SlotPlacement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
    private int lastCount;
    private long lastJoinNanos;

    ReplicaPlacement(Probes probes, Clocks clocks, Timing timing) {
        this.probes = probes;
        this.clocks = clocks;
        this.timing = timing;
    }

    /** @param busy ids of the shards whose members must stay as they are */
    void tick(View view, Roster roster, Set<String> busy, Draft draft) {
        if (draft.isFull()) {
            return;
        }
        List<Node> nodes = view.nodes.all().values().stream()
                .map(Mirror::value)
                .filter(Objects::nonNull)
                .toList();
        adoptRegistrations(nodes, view, roster, draft);
        dropOldPlaces(view, draft);
        if (draft.topology().isFormed()) {
            keepReplaced(roster, busy, draft);
            fillShards(roster, busy, draft);
            welcome(roster, draft);
        } else {
            form(roster, draft);
        }
    }

    private void adoptRegistrations(List<Node> nodes, View view, Roster roster, Draft draft) {
        Topology topology = draft.topology();
        Map<String, Node> next = new HashMap<>();
        nodes.forEach(node -> next.put(node.id(), node));
        for (Node known : topology.nodes()) {
            // After a rebuild of the managers' state, a registration may be missing or outdated.
            Node registered = next.get(known.id());
            boolean isExpected = topology.shardOf(known.id()) != null
                    || (topology.drained().contains(known.id()) && probes.silentNanos(known.id()) < forgetNanos());
            if (registered == null ? isExpected : registered.start() < known.start()) {
                next.put(known.id(), known);
            }
        }
        for (Node node : nodes) {
            Mirror<Node> mirror = view.nodes.get(node.id());
            // A node beyond the size's limit was stopped on purpose.
            long patienceNanos = roster.admits(node) ? forgetNanos() : timing.nodeTimeoutNanos();
            if (mirror != null
                    && topology.shardOf(node.id()) == null
                    && probes.silentNanos(node.id()) > patienceNanos) {
                next.remove(node.id());
                List<Change> changes = new ArrayList<>();
                changes.add(new Change.Delete(Paths.node(node.id()), mirror.version()));
                Mirror<Place> place = view.places.get(node.process());
                if (place != null && place.version() >= 0) {
                    changes.add(new Change.Delete(Paths.place(node.process()), place.version()));
                }
                draft.add("spare " + node.id() + " is forgotten", changes.toArray(Change[]::new));
            }
        }
        if (!new HashSet<>(next.values()).equals(new HashSet<>(topology.nodes()))) {
            draft.add("nodes changed", topology.withNodes(next.values()));
        }
    }

    /** Returns how long a spare may be silent before it is removed from the topology. */
    private long forgetNanos() {
        return 10 * timing.replacementNanos();
    }

    /** Deletes the places of processes that have a successor. */
    private static void dropOldPlaces(View view, Draft draft) {
        view.places.all().forEach((process, place) -> {
            Node node = draft.topology().node(Node.idOf(process));
            if (!draft.isFull() && place.version() >= 0 && node != null && node.start() > Node.startOf(process)) {
                draft.add(process + " has ended", new Change.Delete(Paths.place(process), place.version()));
            }
        });
    }

    /**
     * Forms the cluster when it has the nodes that the plan needs, and none is still loading its files. After a while
     * without another one it begins with fewer replicas.
     */
    private void form(Roster roster, Draft draft) {
        long now = clocks.nanos();
        List<Node> running = roster.spares(draft.topology());
        boolean isAnyLoading = draft.topology().nodes().stream().anyMatch(roster::isLoading);
        if (running.size() != lastCount || isAnyLoading) {
            lastCount = running.size();
            lastJoinNanos = now;
        }
        boolean isComplete = !isAnyLoading && running.size() >= roster.shards() * (1 + roster.replicas());
        if (running.size() < roster.shards() || !isComplete && now - lastJoinNanos < 3 * timing.nodeTimeoutNanos()) {
            return;
        }
        List<Shard> shards = new ArrayList<>();
        List<Change> leases = new ArrayList<>();
        Node first = roster.withStandaloneData(running).orElse(null);
        for (List<Node> group : MemberPlacement.form(running, first, roster.shards(), roster.replicas(), roster)) {
            long journalEpoch = roster.journalEpoch(group);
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
                "the cluster is formed of " + Plural.of(shards.size(), "shard"),
                draft.topology().with(shards, owners),
                leases.toArray(Change[]::new));
    }

    /** Lets released nodes stay where their shard has not enough replicas without them. */
    private void keepReplaced(Roster roster, Set<String> busy, Draft draft) {
        Topology topology = draft.topology();
        List<String> replaced = new ArrayList<>(topology.replaced());
        replaced.removeIf(node -> {
            Shard shard = Objects.requireNonNull(topology.shardOf(node));
            long others = shard.members().stream()
                    .filter(other -> !topology.isLeaving(other))
                    .count();
            return others < 1 + roster.replicas() && !busy.contains(shard.id());
        });
        if (!draft.isFull() && replaced.size() < topology.replaced().size()) {
            draft.add("nodes that were released stay where they are", topology.withReplaced(replaced));
        }
    }

    /**
     * Adds a spare where a replica is missing, has been silent for long, or is drained. The old replica leaves only
     * when nobody counts on it any more: until the new one is in sync, the shard has one node more. A lost replica
     * keeps its place until there is a spare, also while a drained one is about to leave.
     */
    private void fillShards(Roster roster, Set<String> busy, Draft draft) {
        for (Shard shard : draft.topology().shards()) {
            Lease lease = roster.lease(shard);
            if (draft.isFull() || lease == null || shard.weight() == 0 || busy.contains(shard.id())) {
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
            int wanted = roster.replicas() + (drained.contains(shard.primary()) ? 1 : 0);
            Optional<Node> spare = replicas.size() - leaving.size() < wanted
                    ? MemberPlacement.best(
                            present(shard, leaving, draft.topology()), roster.spares(draft.topology()), roster)
                    : Optional.empty();
            spare.ifPresent(node -> replicas.add(node.id()));
            for (String replica : leaving) {
                List<String> staying = replicas.stream()
                        .filter(other -> !drained.contains(other))
                        .toList();
                boolean suffices =
                        drained.contains(replica) ? roster.suffice(staying, lease) : staying.size() > roster.replicas();
                if (suffices && !Roster.isNeeded(replica, lease)) {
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
    private void welcome(Roster roster, Draft draft) {
        Set<String> joining = new HashSet<>(draft.topology().joining());
        for (Shard shard :
                joining.isEmpty() ? List.<Shard>of() : draft.topology().shards()) {
            Lease lease = roster.lease(shard);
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

    private static List<Node> present(Shard shard, List<String> lost, Topology topology) {
        return topology.members(shard).stream()
                .filter(member -> !lost.contains(member.id()))
                .toList();
    }
}
