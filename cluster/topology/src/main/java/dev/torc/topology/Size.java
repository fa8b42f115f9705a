package dev.torc.topology;

import java.util.List;

/**
 * The size that an operator has asked for. The active manager brings the cluster there. The number of replicas and the
 * limit on nodes still hold afterwards.
 *
 * @param replicas number of replicas for each shard
 * @param nodes shards use only nodes whose {@link Place#number} is lower, or that have none; {@link #ALL_NODES} for no
 *     limit
 * @param maxRate limit for each shard in bytes per second while slots move, or 0 for none
 */
public record Size(int shards, int replicas, int nodes, long maxRate, State state) {
    public static final int ALL_NODES = 0;
    public static final int MAX_REPLICAS = 10;

    private static final String KIND = "torc-size";

    public enum State {
        /** The managers work towards this size. */
        WANTED,
        /** The cluster has had this size. */
        REACHED,
        /** An operator has stopped the work, or has added or removed a shard since. */
        ENDED
    }

    /** @throws MalformedException if no cluster can have this size */
    public Size {
        if (shards < 1 || shards > TopologyFormat.MAX_SHARDS) {
            throw new MalformedException(shards + " shards (expected: 1 to " + TopologyFormat.MAX_SHARDS + ")");
        }
        if (replicas < 0 || replicas > MAX_REPLICAS) {
            throw new MalformedException(replicas + " replicas (expected: 0 to " + MAX_REPLICAS + ")");
        }
        if (nodes != ALL_NODES && nodes < shards * (1 + replicas)) {
            throw new MalformedException(nodes + " nodes (expected: at least " + shards * (1 + replicas)
                    + ", a primary for each shard and its replicas)");
        }
    }

    /** Returns the number of nodes in all shards. */
    public int members() {
        return shards * (1 + replicas);
    }

    public boolean isWanted() {
        return state == State.WANTED;
    }

    public Size in(State next) {
        return new Size(shards, replicas, next == State.ENDED ? ALL_NODES : nodes, maxRate, next);
    }

    /** Returns whether a node at this place may be in a shard. */
    public boolean admits(Place place) {
        return nodes == ALL_NODES || place.number() < nodes;
    }

    /** Returns the members of a shard that are beyond the limit on nodes. */
    public List<Node> beyondLimit(Shard shard, Topology topology, Places places) {
        return topology.members(shard).stream()
                .filter(node -> !admits(places.of(node)))
                .toList();
    }

    /** Returns whether a topology has this size, and no slot or node is on its way. */
    public boolean isSizeOf(Topology topology, Places places) {
        return topology.shards().size() == shards
                && topology.isBalanced()
                && topology.joining().isEmpty()
                && topology.shards().stream()
                        .allMatch(shard -> shard.weight() > 0
                                && shard.replicas().size() == replicas
                                && shard.members().stream().noneMatch(topology::isLeaving)
                                && beyondLimit(shard, topology, places).isEmpty());
    }

    public byte[] encode() {
        return Fields.value(KIND, 1, shards, replicas, nodes, maxRate, Fields.written(state));
    }

    public static Size decode(byte[] value) {
        Fields fields = Fields.ofValue(value, KIND, 1);
        return fields.end(new Size(
                (int) fields.number("shards", 0, Integer.MAX_VALUE),
                (int) fields.number("replicas", 0, Integer.MAX_VALUE),
                (int) fields.number("nodes", 0, Integer.MAX_VALUE),
                fields.number("rate", 0, Long.MAX_VALUE),
                fields.constant("state", State.class)));
    }
}
