package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.store.hashing.Slots;
import java.util.List;

/** The smallest cluster: this server has all slots. */
public final class OneNode {
    private OneNode() {}

    public static Cluster cluster() {
        Node myself = new Node("1".repeat(40), "127.0.0.1", "", 7001, 0, "", false);
        List<Shard> shards = List.of(new Shard("a", 1, myself, List.of(), true));
        return new FixedCluster(new ClusterView(1, myself, shards, List.of(), new short[Slots.COUNT]));
    }
}
