package dev.torc.relay;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.hashing.SlotSet;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The shards of the own cluster, as one node knows them. Shards without slots count too: one is about to get slots, and
 * another may have changes to tell of those that it had.
 */
record ShardLayout(Map<String, Shard> shards) {
    record Shard(Node primary, SlotSet slots) {}

    static ShardLayout ask(Nodes nodes, Node asked) throws IOException {
        RespValue reply = nodes.callAt(asked, "REGION", "SHARDS");
        Map<String, Shard> shards = new LinkedHashMap<>();
        for (RespValue shard : RefusedException.check(asked.address(), reply).items()) {
            String host = shard.item(1).text();
            long port = shard.item(2).integer();
            Node primary =
                    port == 0 ? asked : NodeAccess.node(host.isEmpty() ? asked.host() : host, port, asked.port() == 0);
            try {
                shards.put(
                        shard.item(0).text(),
                        new Shard(primary, SlotSet.parse(shard.item(3).text())));
            } catch (IllegalArgumentException e) {
                throw new IOException(asked.address() + ": " + e.getMessage(), e);
            }
        }
        return new ShardLayout(shards);
    }

    /** Asks the primaries in turn, until one answers. */
    static ShardLayout ask(Nodes nodes) throws IOException {
        return nodes.askAny(primary -> ask(nodes, primary));
    }

    SlotSet slotsOf(String name) {
        Shard shard = shards.get(name);
        return shard == null ? SlotSet.NONE : shard.slots;
    }
}
