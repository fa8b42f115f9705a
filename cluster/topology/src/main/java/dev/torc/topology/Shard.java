package dev.torc.topology;

import java.util.ArrayList;
import java.util.List;

/**
 * A group of nodes with the same slots.
 *
 * @param weight share of the slots relative to other shards; with 0 the shard gives all slots away and ends
 * @param epoch epoch of its primary; each promotion begins a new one
 * @param primary id of the node that is or was primary
 * @param replicas ids of the other nodes, whether they run or not
 * @param state whether an operator is needed
 */
public record Shard(String id, int weight, long epoch, String primary, List<String> replicas, State state) {
    public enum State {
        /** The shard has a primary, or will get one without help. */
        SERVED,
        /**
         * No remaining node is known to have the newest data. An operator must decide how to continue, or start a
         * missing node.
         */
        REVIEW
    }

    public Shard {
        Fields.checkedName("shard id", id);
        replicas = List.copyOf(replicas);
    }

    /** Returns the ids of all nodes, the primary first. */
    public List<String> members() {
        List<String> members = new ArrayList<>(replicas.size() + 1);
        members.add(primary);
        members.addAll(replicas);
        return members;
    }

    /** Returns whether another version of this shard has the same primary in the same epoch. */
    public boolean hasPrimaryOf(Shard other) {
        return epoch == other.epoch && primary.equals(other.primary);
    }

    /** Returns this shard with another member as primary. */
    public Shard ledBy(String node, long newEpoch) {
        List<String> others = new ArrayList<>(members());
        others.remove(node);
        return new Shard(id, weight, newEpoch, node, others, State.SERVED);
    }

    public Shard withReplicas(List<String> newReplicas) {
        return new Shard(id, weight, epoch, primary, newReplicas, state);
    }

    public Shard withWeight(int newWeight) {
        return new Shard(id, newWeight, epoch, primary, replicas, state);
    }

    public Shard in(State newState) {
        return new Shard(id, weight, epoch, primary, replicas, newState);
    }
}
