package dev.torc.topology.operator;

import dev.torc.text.Plural;
import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.Places;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.placement.MemberPlacement;
import dev.torc.topology.placement.SlotPlacement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Changes how many shards there are, and how much each has. The new topology has the slots where they were, and as its
 * goal where they are to be. A new goal replaces the last one.
 *
 * <p>All methods throw {@link IllegalArgumentException} with a message for the operator if that cannot be. Rates are
 * bytes a second that each shard may send; 0: no limit.
 */
public final class Resizing {
    private Resizing() {}

    /** Gives each shard its share of the slots. */
    public static Topology rebalance(Topology topology, long maxRate) {
        List<Shard> shards = topology.shards();
        if (shards.stream().allMatch(shard -> shard.weight() == 0)) {
            throw new IllegalArgumentException(
                    "no other shard is left to take the slots. Add one first: torc cluster" + " add-shard");
        }
        int[] goal = SlotPlacement.place(
                shards.stream().map(Shard::id).toList(),
                shards.stream().mapToInt(Shard::weight).toArray(),
                topology.owners());
        return topology.withGoal(goal, maxRate);
    }

    /** Leaves every slot where it is now, and keeps every shard that was about to leave the cluster. */
    public static Topology stop(Topology topology) {
        Topology next = topology;
        Set<String> drained = new HashSet<>(topology.drained());
        for (Shard shard : topology.shards()) {
            if (shard.weight() == 0) {
                next = next.with(shard.withWeight(1));
                shard.members().forEach(drained::remove);
            }
        }
        return next.withDrained(drained).withGoal(topology.owners(), 0);
    }

    /** @param weight weight relative to other shards, from 1 to 100 */
    public static Topology weigh(Topology topology, String shard, int weight, long maxRate) {
        if (weight < 1 || weight > SlotPlacement.MAX_WEIGHT) {
            throw new IllegalArgumentException("weight " + weight + " (expected: 1 to " + SlotPlacement.MAX_WEIGHT
                    + "). To give all slots of a shard away: torc cluster remove " + shard);
        }
        return rebalance(topology.with(find(topology, shard).withWeight(weight)), maxRate);
    }

    /** Gives a shard's slots to the others. After the last one the shard ends, and its nodes are drained. */
    public static Topology remove(Topology topology, String shard, long maxRate) {
        Shard leaving = find(topology, shard);
        List<String> drained = new ArrayList<>(topology.drained());
        drained.addAll(leaving.members());
        return rebalance(topology.with(leaving.withWeight(0)).withDrained(drained), maxRate);
    }

    /** Returns the shards that are not about to leave the cluster. */
    public static List<Shard> staying(Topology topology) {
        return topology.shards().stream().filter(shard -> shard.weight() > 0).toList();
    }

    /**
     * Keeps as many of the shards as a size has, and gives the slots of the others to them. The nodes of those become
     * spares. Shards that are leaving already go first, then those with the most nodes beyond the size's limit.
     */
    public static Topology keep(Topology topology, Size size, Places places) {
        List<Shard> ranked = new ArrayList<>(topology.shards());
        ranked.sort(Comparator.<Shard, Boolean>comparing(shard -> shard.weight() == 0)
                .thenComparingInt(
                        shard -> size.beyondLimit(shard, topology, places).size()));
        Topology next = topology;
        Set<String> drained = new HashSet<>(topology.drained());
        for (int rank = 0; rank < ranked.size(); rank++) {
            Shard shard = ranked.get(rank);
            if (rank >= size.shards()) {
                next = next.with(shard.withWeight(0));
            } else if (shard.weight() == 0) {
                next = next.with(shard.withWeight(1));
                shard.members().forEach(drained::remove);
            }
        }
        return rebalance(next.withDrained(drained), size.maxRate());
    }

    /** New shards, and the topology that contains them and gives them their slots. Both must be committed together. */
    public record Growth(Topology topology, List<NewShard> shards) {
        /** Creates a change without new shards. */
        public Growth(Topology topology) {
            this(topology, List.of());
        }
    }

    /**
     * @param replicas number of replicas for each new shard
     * @param spares running nodes that are in no shard
     * @param journalEpoch highest epoch in their journals
     * @param timing timing of the cluster
     */
    public static Growth add(
            Topology topology,
            int shards,
            int replicas,
            Collection<Node> spares,
            Places places,
            long journalEpoch,
            Timing timing,
            long maxRate) {
        int needed = shards * (1 + replicas);
        if (spares.size() < needed) {
            throw new IllegalArgumentException("this needs " + Plural.of(needed, "spare node") + " ("
                    + Plural.of(shards, "shard") + " with " + Plural.of(replicas, "replica") + "), and there "
                    + (spares.size() == 1 ? "is 1" : "are " + spares.size())
                    + ". Start more with 'torc up' on further machines, or with: torc server --cluster-managers ..."
                    + drained(topology));
        }
        List<NewShard> added = new ArrayList<>();
        // A removed shard may have had the same name. The topology's epoch has grown since, so the new epoch is higher.
        long newest = Math.max(journalEpoch, topology.epoch());
        Topology next = topology;
        Set<String> joining = new HashSet<>(topology.joining());
        for (List<Node> group : MemberPlacement.form(spares, shards, replicas, places)) {
            NewShard shard = NewShard.of(freeName(next), group, newest, Lease.State.HELD_EMPTY, timing);
            added.add(shard);
            next = next.withNew(shard.shard());
            joining.addAll(shard.shard().replicas());
        }
        return new Growth(rebalance(next.withJoining(joining), maxRate), added);
    }

    /** Returns a hint that names drained nodes that could be used, or an empty string if there are none. */
    private static String drained(Topology topology) {
        String nodes = topology.spares().stream()
                .filter(node -> topology.drained().contains(node.id()))
                .map(Node::address)
                .sorted()
                .collect(Collectors.joining(", "));
        return nodes.isEmpty() ? "" : ", or use drained ones again by torc cluster drain --undo: " + nodes;
    }

    private static String freeName(Topology topology) {
        int number = topology.shards().size() + 1;
        while (topology.shard("shard-" + number) != null) {
            number++;
        }
        return "shard-" + number;
    }

    /** @throws IllegalArgumentException if there is no such shard */
    public static Shard find(Topology topology, String id) {
        Shard shard = topology.shard(id);
        if (shard == null) {
            throw new IllegalArgumentException("there is no shard '" + id + "' (expected: "
                    + topology.shards().stream().map(Shard::id).collect(Collectors.joining(", ")) + ")");
        }
        return shard;
    }
}
