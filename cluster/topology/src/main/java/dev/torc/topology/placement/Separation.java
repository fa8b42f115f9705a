package dev.torc.topology.placement;

import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.Places;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A step that separates two nodes of a shard that run on one machine. Each step lowers the number of such pairs in the
 * cluster, so the steps come to an end.
 *
 * @param leaving a replica that shares its machine with another node of the shard
 * @param coming the node that takes its place: a spare, or a member of another shard, which gets {@code leaving}
 */
public record Separation(Node leaving, Node coming) {
    /** Returns the replicas of a shard that run on the machine of another of its nodes. */
    public static List<Node> crowded(Shard shard, Topology topology, Places places) {
        List<Node> members = topology.members(shard);
        return members.stream()
                .skip(1)
                .filter(replica -> neighbours(replica, members, places) > 0)
                .toList();
    }

    /** Returns whether a shard can acknowledge writes during an exchange, when it has one replica less. */
    public static boolean mayExchange(Shard shard, @Nullable Lease lease) {
        return lease != null && shard.replicas().size() > lease.acks();
    }

    /**
     * Returns the best step for a shard, if any helps. A spare is preferred, because no other shard is disturbed then.
     *
     * @param partners shards that may exchange a node
     */
    public static Optional<Separation> find(
            Shard shard, Topology topology, Places places, Collection<Node> spares, List<Shard> partners) {
        for (Node leaving : crowded(shard, topology, places)) {
            List<Node> rest = without(leaving, topology.members(shard));
            Optional<Node> spare = MemberPlacement.best(rest, spares, places)
                    .filter(node -> neighbours(node, rest, places) < neighbours(leaving, rest, places));
            if (spare.isPresent()) {
                return Optional.of(new Separation(leaving, spare.get()));
            }
        }
        for (Node leaving : crowded(shard, topology, places)) {
            Optional<Separation> exchange = exchange(leaving, shard, topology, places, partners);
            if (exchange.isPresent()) {
                return exchange;
            }
        }
        return Optional.empty();
    }

    private static Optional<Separation> exchange(
            Node leaving, Shard shard, Topology topology, Places places, List<Shard> partners) {
        List<Node> rest = without(leaving, topology.members(shard));
        Separation best = null;
        int bestGain = Integer.MIN_VALUE;
        for (Shard partner : partners) {
            List<Node> members = partner.equals(shard) ? List.of() : topology.members(partner);
            for (Node coming : members.reversed()) { // the primary is the last choice, as it has to hand over
                List<Node> others = without(coming, members);
                int fewerHere = neighbours(leaving, rest, places) - neighbours(coming, rest, places);
                int fewerThere = neighbours(coming, others, places) - neighbours(leaving, others, places);
                int gain = MemberPlacement.shared(leaving, rest, places)
                        - MemberPlacement.shared(coming, rest, places)
                        + MemberPlacement.shared(coming, others, places)
                        - MemberPlacement.shared(leaving, others, places);
                if (fewerHere > 0 && fewerHere + fewerThere > 0 && gain > bestGain) {
                    best = new Separation(leaving, coming);
                    bestGain = gain;
                }
            }
        }
        return Optional.ofNullable(best);
    }

    /** Returns how many other nodes run on a node's machine. */
    private static int neighbours(Node node, List<Node> others, Places places) {
        return (int) others.stream()
                .filter(other -> !other.equals(node) && places.shareMachine(node, other))
                .count();
    }

    private static List<Node> without(Node node, List<Node> nodes) {
        List<Node> rest = new ArrayList<>(nodes);
        rest.remove(node);
        return rest;
    }
}
