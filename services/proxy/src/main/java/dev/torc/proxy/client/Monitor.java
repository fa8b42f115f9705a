package dev.torc.proxy.client;

import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.Shard;
import java.util.ArrayList;
import java.util.List;

/** MONITOR of one client: shows the commands of all shards, on connections of the client's own. */
final class Monitor {
    private final Client client;
    private final List<NodeLink> links = new ArrayList<>(0);

    /** How many nodes have confirmed. The client's OK waits for all, so that it misses no later command. */
    private int confirmed;

    Monitor(Client client) {
        this.client = client;
    }

    boolean isOn() {
        return !links.isEmpty();
    }

    void begin(Encoder encoder) {
        ClientLoop loop = client.loop();
        if (!loop.settings().tenants().all().stream().allMatch(client.state()::sees)) {
            client.refuse("ERR MONITOR would show the commands of other tenants; send it directly to a node");
        } else if (loop.placement().shards().isEmpty()) {
            client.refuse(Errors.CLUSTER_DOWN);
        } else if (!isOn()) {
            encoder.command(1).word("MONITOR");
            for (Shard shard : loop.placement().shards()) {
                if (!watch(shard, encoder)) {
                    break;
                }
            }
            encoder.clear();
        }
    }

    /** Returns false if MONITOR has failed. */
    private boolean watch(Shard shard, Encoder command) {
        if (shard.primary().resolved() == null) {
            client.breakOff("a node that it monitors cannot be reached");
            return false;
        }
        NodeLink link = command.isComplete() ? client.links().open(shard.primary(), client.linkKind()) : null;
        if (link != null) {
            links.add(link);
        }
        if (link == null || !link.tell(command.address(), command.length())) {
            close();
            client.refuse("OOM the proxy has no memory or no socket left for MONITOR");
            return false;
        }
        link.expectOnlyMessages();
        link.listen(this::show);
        link.whenClosed(() -> {
            if (links.contains(link)) {
                client.breakOff("a node that it monitors was lost");
            }
        });
        return true;
    }

    private void show(long address, int length) {
        boolean refuses = Memory.getByte(address) == '-';
        if (length == Answer.OK.length && Memory.getByte(address + 1) == 'O') {
            confirmed++;
        }
        if (refuses || confirmed == links.size()) {
            client.message(address, length);
        }
        if (refuses) {
            close();
        }
    }

    void close() {
        List<NodeLink> open = List.copyOf(links);
        links.clear();
        confirmed = 0;
        open.forEach(NodeLink::close);
    }
}
