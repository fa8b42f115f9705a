package dev.torc.topology.node;

import dev.torc.topology.Node;

/** The role of a process that follows its shard's primary. */
record ReplicaRole(LocalNode node, String shard, Node primary, long epoch) implements Role {
    @Override
    public void begin() {
        node.control().follow(primary, epoch);
        tick(node.clocks().nanos());
        node.control().holdWrites(false);
    }

    @Override
    public void tick(long nowNanos) {
        if (node.control().hasFollowed()) {
            node.inheritedLeases().follows(primary.id(), epoch);
        }
        if (node.isForeign()) {
            node.control().serveReadsUntil(0, 0);
        } else {
            node.replicaReads().tick(node.timing(), node.topology(), shard, nowNanos);
        }
    }

    @Override
    public String toString() {
        return "replica of " + primary.process() + " in epoch " + epoch;
    }
}
