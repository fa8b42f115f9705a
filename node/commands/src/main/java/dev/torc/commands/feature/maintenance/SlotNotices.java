package dev.torc.commands.feature.maintenance;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterEndpoints;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.protocol.reply.Push;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Where slots are that may have left this node: the contents of SMIGRATED. */
final class SlotNotices {
    private final ServerState server;
    private final ClusterView view;
    private final Map<ClusterView.Node, SlotSet> targets = new LinkedHashMap<>();

    /** Clients drop a SMIGRATED whose number they have had from any node. So epoch and first slot make the number. */
    private long number;

    SlotNotices(ServerState server, SlotSet announced) {
        this(server, Objects.requireNonNull(server.cluster()).view(), announced);
    }

    SlotNotices(ServerState server, ClusterView view, SlotSet announced) {
        this.server = server;
        this.view = view;
        Map<ClusterView.Node, BitSet> gone = new HashMap<>();
        for (int slot = Slots.COUNT - 1; slot >= 0; slot--) {
            ClusterView.Shard owner = announced.contains(slot) ? view.owner(slot) : null;
            if (owner != null && !owner.primary().id().equals(view.myself().id())) {
                gone.computeIfAbsent(owner.primary(), node -> new BitSet()).set(slot);
                number = (view.epoch() + 1) * Slots.COUNT + slot;
            }
        }
        gone.forEach((node, slots) -> targets.put(node, SlotSet.of(slots)));
    }

    /**
     * Returns whether a client may hear of slots. After SMIGRATED, node-redis sends nothing to this node until all its
     * commands are answered, and fails them after five seconds. A subscriber's connection would do that to its client's
     * other one.
     */
    static boolean suit(ServerState server, Client client) {
        return !client.hasEverBlocked() && !client.subscribed() && canName(server, client);
    }

    /** Returns whether a notice can name this node to a client. */
    static boolean canName(ServerState server, Client client) {
        Cluster cluster = server.cluster();
        return cluster != null && address(server, client, cluster.view().myself()) != null;
    }

    /** Returns SMIGRATED. It names no slots, and has {@code emptyNumber}, if none have left or it would do harm. */
    Push migrated(Client client, long emptyNumber) {
        Map<String, SlotSet> named = suit(server, client) ? named(client) : Map.of();
        return migrated(client, named.isEmpty() ? emptyNumber : number, named);
    }

    /** Returns SMIGRATED with all slots that have left, for any client. */
    Push naming(Client client, long withNumber) {
        return migrated(client, withNumber, named(client));
    }

    long number() {
        return number;
    }

    private Push migrated(Client client, long withNumber, Map<String, SlotSet> named) {
        String source = Objects.requireNonNullElse(address(server, client, view.myself()), "");
        boolean needsEntry = named.isEmpty() && !takesEmptyList(client);
        return Notices.slotsMigrated(withNumber, source, needsEntry ? Map.of(source, SlotSet.NONE) : named);
    }

    /**
     * Returns whether a client is known to take SMIGRATED without entries. These two would give up connections to a
     * node that an entry names. go-redis rejects an empty list and keeps its long time-outs, and it may not tell its
     * name. So all others get an entry that moves no slots from this node to itself.
     */
    private static boolean takesEmptyList(Client client) {
        return HandOverNotices.isNodeRedis(client) || Listener.isRedisPy(client);
    }

    private Map<String, SlotSet> named(Client client) {
        Map<String, SlotSet> named = new LinkedHashMap<>();
        targets.forEach((node, slots) -> {
            String address = address(server, client, node);
            if (address != null) {
                named.put(address, slots);
            }
        });
        return named;
    }

    private static @Nullable String address(ServerState server, Client client, ClusterView.Node node) {
        ClusterEndpoints endpoints = new ClusterEndpoints(server.settings().cluster, client);
        String host = endpoints.host(node);
        return host != null && Notices.canName(host) ? host + ":" + endpoints.port(node) : null;
    }
}
