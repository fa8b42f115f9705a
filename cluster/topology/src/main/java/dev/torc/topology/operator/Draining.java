package dev.torc.topology.operator;

import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Takes nodes out of their shards, and back. A drained node hands over if it is primary, and leaves when the other
 * replicas are in sync; a spare takes its place if there is one. Methods throw {@link IllegalArgumentException} with a
 * message for the operator if that cannot be.
 */
public final class Draining {
    private Draining() {}

    public static Topology drain(Topology topology, String node) {
        Shard shard = topology.shardOf(node);
        Set<String> drained = new HashSet<>(topology.drained());
        drained.add(node);
        boolean hasSpare = topology.spares().stream().anyMatch(spare -> !drained.contains(spare.id()));
        if (shard != null && drained.containsAll(shard.members()) && !hasSpare) {
            throw new IllegalArgumentException("no other node of " + shard.id()
                    + " is left. Start another node first, or remove the shard: torc cluster remove " + shard.id());
        }
        return topology.withDrained(drained);
    }

    /**
     * Allows a drained node to be used again. It stays in its shard, or becomes a spare if another node has replaced
     * it.
     */
    public static Topology use(Topology topology, String node) {
        Set<String> drained = new HashSet<>(topology.drained());
        if (!drained.remove(node)) {
            throw new IllegalArgumentException("this node is not drained");
        }
        return release(topology.withDrained(drained), node);
    }

    /** Lets a node leave its shard if that has enough replicas without it. The node is a spare then. */
    public static Topology release(Topology topology, String node) {
        Set<String> replaced = new HashSet<>(topology.replaced());
        replaced.add(node);
        return topology.withReplaced(replaced); // this drops nodes that are in no shard
    }

    /** Makes a spare a replica of a shard. */
    public static Topology join(Topology topology, Shard shard, String spare) {
        List<String> replicas = new ArrayList<>(shard.replicas());
        replicas.add(spare);
        Set<String> joining = new HashSet<>(topology.joining());
        joining.add(spare);
        return topology.with(shard.withReplicas(replicas)).withJoining(joining);
    }

    /** Replaces a node by a spare. */
    public static Topology replace(Topology topology, String old, String next) {
        Shard shard = topology.shardOf(old);
        if (shard == null) {
            throw new IllegalArgumentException("the old node is in no shard: nothing has to be replaced");
        }
        if (topology.drained().contains(next)) {
            throw new IllegalArgumentException("the new node is drained: torc cluster drain --undo uses it again");
        }
        if (topology.shardOf(next) != null) {
            throw new IllegalArgumentException("the new node is not a spare. torc cluster nodes lists the spares");
        }
        Set<String> drained = new HashSet<>(topology.drained());
        drained.add(old);
        return join(topology, shard, next).withDrained(drained);
    }
}
