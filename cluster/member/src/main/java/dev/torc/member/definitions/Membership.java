package dev.torc.member.definitions;

import dev.torc.topology.Node;
import dev.torc.topology.Topology;

/** What this node knows of its place in the cluster. Any thread. */
public interface Membership {
    /** Returns the topology that the managers have told, or {@link Topology#EMPTY}. */
    Topology topology();

    /** Returns whether a node's process is known to have ended. Silence does not show that. May block for a moment. */
    boolean hasEnded(Node node);

    /** Returns whether this server has loaded its files. */
    boolean isLoaded();

    /** Returns whether this node is its shard's primary, and has taken that role. */
    boolean leads();

    /** Returns whether this node is a replica that has had all of its primary's data, and follows it. */
    boolean follows();
}
