package dev.torc.messaging.channels;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.Replication.Primary;
import dev.torc.commands.feature.pubsub.PubSub;
import dev.torc.links.Connector;
import dev.torc.store.hashing.Slots;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Links to all servers whose messages this server's clients may get: in a cluster all other nodes, otherwise the
 * primary. Not thread-safe.
 */
public final class MessageLinks implements AutoCloseable {
    private final ServerState server;
    private final Connector connector;
    private final Map<Peer, MessageLink> links = new HashMap<>();
    private @Nullable ClusterView seen;

    public MessageLinks(ServerState server, Connector connector) {
        this.server = server;
        this.connector = connector;
    }

    /**
     * Opens and closes links according to roles and topology. Called often.
     *
     * @param primary the primary of a replica outside of a cluster, or null
     */
    public void look(@Nullable Primary primary) {
        Cluster cluster = server.cluster();
        if (cluster == null) {
            follow(primary == null ? Set.of() : Set.of(new Peer(primary.host(), primary.port(), true)));
            return;
        }
        ClusterView view = cluster.view();
        if (seen == null || view.epoch() != seen.epoch()) {
            seen = view;
            follow(peers(view));
            PubSub.of(server).keepShardChannels(channel -> view.has(Slots.of(channel)));
        }
    }

    private Set<Peer> peers(ClusterView view) {
        ClusterView.Shard mine = view.myShard();
        Set<Peer> peers = new HashSet<>();
        for (ClusterView.Shard shard : view.shards()) {
            boolean same = mine != null && mine.id().equals(shard.id());
            for (ClusterView.Node node : shard.nodes()) {
                if (!node.id().equals(view.myself().id())) {
                    peers.add(new Peer(node.host(), port(node), same));
                }
            }
        }
        return peers;
    }

    private int port(ClusterView.Node node) {
        return node.portFor(server.settings().tls.replication.isOn());
    }

    private void follow(Set<Peer> peers) {
        links.entrySet().removeIf(link -> {
            boolean over = !peers.contains(link.getKey());
            if (over) {
                link.getValue().close();
            }
            return over;
        });
        for (Peer peer : peers) {
            links.computeIfAbsent(peer, added -> new MessageLink(server, connector, added));
        }
    }

    @Override
    public void close() {
        follow(Set.of());
    }
}
