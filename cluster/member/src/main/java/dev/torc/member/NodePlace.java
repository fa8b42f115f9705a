package dev.torc.member;

import dev.torc.member.definitions.Membership;
import dev.torc.replication.ClusterRole;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;

/** This node's place in its cluster, as the thread that decides has told it. Any thread may read. */
final class NodePlace implements Membership {
    private final ClusterRole role;
    private final ShownTopology shown;
    private volatile Topology topology = Topology.EMPTY;
    private volatile boolean isLoaded;

    NodePlace(ClusterRole role, ShownTopology shown) {
        this.role = role;
        this.shown = shown;
    }

    void adopt(Topology next) {
        topology = next;
    }

    void noticeLoaded() {
        isLoaded = true;
    }

    @Override
    public Topology topology() {
        return topology;
    }

    @Override
    public boolean hasFailed(String node) {
        return shown.hasFailed(node);
    }

    @Override
    public boolean isLoaded() {
        return isLoaded;
    }

    @Override
    public boolean leads() {
        String id = shown.self().id();
        Shard mine = topology.shardOf(id);
        return isLoaded && mine != null && mine.primary().equals(id) && role.leads(mine.epoch());
    }

    @Override
    public boolean follows() {
        return role.isLinked();
    }
}
