package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterEndpoints;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.hashing.SlotSet;
import java.util.BitSet;

/**
 * REGION SHARDS: all shards, also those without slots. For each its name, its primary's host and port, and as text the
 * hash slots in which its keys of database 0 may lie. An empty host and the port 0 stand for those that the client has
 * used.
 */
final class ShardsCommand {
    private ShardsCommand() {}

    static void shards(Call call) {
        Cluster cluster = call.server().cluster();
        Reply reply = call.reply();
        if (cluster == null) {
            reply.array(1);
            shard(reply, "server", "", 0, SlotSet.ALL);
            return;
        }
        ClusterView view = cluster.view();
        ClusterEndpoints endpoints = new ClusterEndpoints(call.server().settings().cluster, call.client());
        reply.array(view.shards().size());
        for (int i = 0; i < view.shards().size(); i++) {
            ClusterView.Shard shard = view.shards().get(i);
            BitSet slots = new BitSet();
            view.slots(i).forEach(range -> slots.set(range.first(), range.last() + 1));
            String host = endpoints.host(shard.primary());
            host = host == null || host.equals("?") ? "" : host;
            SlotSet hashSlots = call.keyspace().homes().hashSlots(RegionCommands.DB, SlotSet.of(slots));
            shard(reply, shard.id(), host, endpoints.port(shard.primary()), hashSlots);
        }
    }

    private static void shard(Reply reply, String name, String host, int port, SlotSet slots) {
        reply.array(4);
        reply.bulk(name);
        reply.bulk(host);
        reply.integer(port);
        reply.bulk(slots.toString());
    }
}
