package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.merge.Merges;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which nodes have acknowledged writes of one client, and lets WAIT and WAITAOF count their replicas.
 *
 * <p>WAIT goes to each of these nodes on a connection of its own, since it may block. There it counts the replicas that
 * have everything that the node had written by then. If a node was lost since, nobody knows whether another one has the
 * writes. WAIT then returns an error. Without a proxy, the client would see a lost connection.
 */
final class AcknowledgedWrites {
    private final ClientLoop loop;
    private final Client client;

    /** Nodes that acknowledged writes, each with the number of lost connections at that time. */
    private final Map<NodeAddress, Integer> nodes = new LinkedHashMap<>(4);

    private @Nullable NodeAddress latest;
    private int latestBreaks;

    AcknowledgedWrites(ClientLoop loop, Client client) {
        this.loop = loop;
        this.client = client;
    }

    /** Records that a node has answered a command that may write. */
    void acknowledged(NodeLink by) {
        if (by.node() != latest || by.breaks() != latestBreaks) {
            latest = by.node();
            latestBreaks = by.breaks();
            nodes.putIfAbsent(latest, latestBreaks);
        }
    }

    /** Runs WAIT or WAITAOF. Returns false if the command must first wait for earlier replies. */
    boolean await(CommandSpec spec, CommandWords words) {
        if (client.mustWaitForAll()) {
            return false;
        }
        List<NodeAddress> primaries =
                loop.placement().shards().stream().map(Shard::primary).toList();
        if (primaries.isEmpty()) {
            return client.refuse(Errors.CLUSTER_DOWN);
        }
        boolean lost = nodes.entrySet().stream()
                .anyMatch(each ->
                        !primaries.contains(each.getKey()) || client.links().breaks(each.getKey()) != each.getValue());
        if (lost) {
            forget();
            return client.refuse("UNCERTAIN a node that had writes of this client was lost or demoted, and its replicas"
                    + " may not have them");
        }
        List<NodeAddress> asked = nodes.isEmpty()
                ? List.of(primaries.get((int) (client.id() % primaries.size())))
                : List.copyOf(nodes.keySet());
        Merge merge = Merges.of(spec, loop.memory().pool(), asked.size());
        Encoder encoder = new Encoder(loop.memory().pool());
        for (NodeAddress node : asked) {
            ClientRequest request = new ClientRequest(client.queue());
            request.redirect = node;
            request.alone = true;
            request.once = true;
            request.written = WrittenKeys.NONE;
            request.merge = merge;
            request.repliesBefore = 1;
            // Redis counts the replicas that have a connection's last command, so WAIT needs one before it
            encoder.command(1).word("PING").all(words);
            loop.dispatcher().send(client, request, encoder);
        }
        client.waitForAll();
        return true;
    }

    private void forget() {
        nodes.clear();
        latest = null;
    }
}
