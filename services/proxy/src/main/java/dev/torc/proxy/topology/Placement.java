package dev.torc.proxy.topology;

import dev.torc.store.hashing.Homes;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says which shard serves which key, at one moment. Keys belong to groups, and each group to a shard. A group is a slot
 * in a cluster, and a server in a pool. A command with several keys can run on one node if the keys are of one group.
 * Immutable.
 */
public interface Placement {
    /** Returns the group of a name by its hash alone, as for a shard channel. */
    int group(long key, int length);

    /** Returns the group of a key in a database, which a placement rule may decide. */
    default int group(int database, long key, int length) {
        return group(key, length);
    }

    /** Returns the cluster's placement rules. They lack pinned databases, which only the nodes know. */
    default Homes homes() {
        return Homes.NONE;
    }

    /** Returns the shard that serves a group, or null if none does at the moment. */
    @Nullable Shard shard(int group);

    /**
     * Whether groups that were found with an earlier placement still hold. They outlast failovers and moves of slots,
     * but not a reload to other pools or routes.
     */
    default boolean hasGroupsOf(Placement before) {
        return Objects.equals(this, before);
    }

    /** Whether one command or transaction may use keys of both groups. */
    default boolean areTogether(int group, int other) {
        return group == other;
    }

    /** Returns all shards. Their order changes only when a shard comes or goes. */
    List<Shard> shards();

    /**
     * Returns one or more shards that together know all messages and pass them on: all shards of a cluster, but only
     * the first server of a pool.
     */
    default List<Shard> connected() {
        return isCluster() || shards().isEmpty() ? shards() : List.of(shards().getFirst());
    }

    /**
     * Returns the server that answers for a key while the group's own server cannot be reached; null if there is none.
     */
    default @Nullable NodeAddress standIn(int group, long key, int length) {
        return null;
    }

    /** Returns the server that had a key before its group's new servers; null if there is none. */
    default @Nullable NodeAddress former(int group, long key, int length) {
        return null;
    }

    /** Returns the shard that all proxies use for channels and patterns, or null if they spread their clients. */
    default @Nullable Shard channelShard() {
        return null;
    }

    /** Whether the shards' readers were chosen by a zone. */
    default boolean hasZone() {
        return false;
    }

    /** Whether any key can have a {@link #former} server. */
    default boolean hasFormer() {
        return false;
    }

    /** Whether the nodes are a cluster. Its nodes redirect requests for keys that they do not have. */
    boolean isCluster();

    /** Whether no node has answered yet, so that what looks like one server may turn out to be a cluster. */
    default boolean isGuess() {
        return false;
    }

    /** Whether all nodes have the same users, so that these can log in at the proxy too. */
    default boolean hasUsers() {
        return isCluster();
    }

    /** Whether the nodes speak memcached's protocol instead of Redis's. */
    default boolean isMemcached() {
        return false;
    }
}
