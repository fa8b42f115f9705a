package dev.torc.topology.manager;

import dev.torc.text.Plural;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Draining;
import dev.torc.topology.operator.NewShard;
import dev.torc.topology.operator.Resizing;
import dev.torc.topology.placement.MemberPlacement;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Brings the cluster to its {@link Size}, by the steps that an operator would take. It only sets weights and marks, and
 * hands out spares: {@link Balancer} moves the slots, {@link ShardGuard} lets primaries hand over, and
 * {@link ReplicaPlacement} adds missing replicas and releases those that leave. No data is dropped before others have
 * it.
 *
 * <p>Each step follows from the size and the topology alone. So another manager can go on at any time, and a new size
 * may replace one that is not reached yet. Steps that need spares wait for those that other steps set free.
 */
final class Sizing {
    private Sizing() {}

    static void tick(Mirror<Size> stored, Roster roster, Timing timing, Draft draft) {
        Size size = stored.value();
        if (size == null || draft.isFull() || !draft.topology().isFormed()) {
            return;
        }
        if (size.isWanted() && size.isSizeOf(draft.topology(), roster)) {
            draft.add(
                    "the cluster has its size",
                    new Change.Put(Paths.SIZE, size.in(Size.State.REACHED).encode(), stored.version()));
        } else {
            if (size.isWanted()) {
                countShards(size, roster, timing, draft);
            }
            for (Shard shard : draft.topology().shards()) {
                if (shard.weight() > 0 && !draft.isFull()) {
                    releaseOne(shard, size, roster, draft);
                }
            }
        }
    }

    private static void countShards(Size size, Roster roster, Timing timing, Draft draft) {
        Topology topology = draft.topology();
        int missing = size.shards() - Resizing.staying(topology).size();
        if (missing < 0 || missing > 0 && topology.shards().stream().anyMatch(shard -> shard.weight() == 0)) {
            Topology next = Resizing.keep(topology, size, roster);
            draft.add(
                    "the shards that stay are "
                            + Resizing.staying(next).stream().map(Shard::id).toList(),
                    next);
        } else if (missing > 0) {
            // All new shards are made at once: slots move only once, and there is the widest choice of machines.
            List<Node> spares = roster.spares(topology);
            int promised = topology.shards().stream()
                    .mapToInt(shard -> Math.max(
                            0, 1 + size.replicas() - staying(shard, topology).size()))
                    .sum();
            if (spares.size() - promised >= missing * (1 + size.replicas())) {
                Resizing.Growth growth = Resizing.add(
                        topology,
                        missing,
                        size.replicas(),
                        spares,
                        roster,
                        roster.journalEpoch(spares),
                        timing,
                        size.maxRate());
                draft.add(
                        "the cluster grows to " + Plural.of(size.shards(), "shard"),
                        growth.topology(),
                        growth.shards().stream().map(NewShard::grant).toArray(Change[]::new));
            }
        }
    }

    /** Lets a node leave a shard that has too many, or replaces a node that is beyond the limit. */
    private static void releaseOne(Shard shard, Size size, Roster roster, Draft draft) {
        Topology topology = draft.topology();
        List<Node> staying = staying(shard, topology);
        if (!size.isWanted() && staying.stream().allMatch(roster::admits) || staying.isEmpty()) {
            return;
        }
        Node worst = Collections.max(
                staying,
                Comparator.<Node, Boolean>comparing(node -> !roster.admits(node))
                        .thenComparing(node -> !roster.isRunning(node))
                        .thenComparing(node -> topology.joining().contains(node.id()))
                        .thenComparingInt(node -> MemberPlacement.shared(node, staying, roster))
                        .thenComparing(node -> !node.id().equals(shard.primary())));
        if (staying.size() > 1 + size.replicas()) {
            draft.add(shard.id() + " does not need " + worst.id(), Draining.release(topology, worst.id()));
        } else if (!roster.admits(worst)) {
            MemberPlacement.best(staying.stream().filter(roster::admits).toList(), roster.spares(topology), roster)
                    .ifPresent(spare -> {
                        Topology joined = Draining.join(topology, shard, spare.id());
                        draft.add(
                                shard.id() + " gets " + spare.id() + ", as " + worst.id() + " is beyond the limit",
                                staying.size() > size.replicas() ? Draining.release(joined, worst.id()) : joined);
                    });
        }
    }

    private static List<Node> staying(Shard shard, Topology topology) {
        return topology.members(shard).stream()
                .filter(node -> !topology.isLeaving(node.id()))
                .toList();
    }
}
