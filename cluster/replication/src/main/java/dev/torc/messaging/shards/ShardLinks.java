package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.links.LoopConnector;
import dev.torc.links.LoopConnector.Address;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The links to the shards' primaries, one for each database in use. Thread-safe. */
final class ShardLinks {
    private static final String SERVER_ENDS = "this server ends";

    private record Place(Address address, int db) {}

    private final ServerState server;
    private final LoopConnector connector;
    private final Map<Place, ShardLink> links = new ConcurrentHashMap<>();
    private boolean isClosed;

    ShardLinks(ServerState server, LoopConnector connector) {
        this.server = server;
        this.connector = connector;
    }

    /** Returns the link to a database of a shard's primary. */
    synchronized ShardLink to(ClusterView view, ClusterView.Shard shard, int db) {
        return links.computeIfAbsent(new Place(address(view, shard), db), this::newLink);
    }

    private ShardLink newLink(Place place) {
        ShardLink link = new ShardLink(connector, server, place.address, place.db);
        if (isClosed) {
            link.close(new IOException(SERVER_ENDS));
        }
        return link;
    }

    private Address address(ClusterView view, ClusterView.Shard shard) {
        ClusterView.Node node = shard.primary();
        boolean isTls = server.settings().tls.replication.isOn();
        boolean isThisServer = node.id().equals(view.myself().id());
        return new Address(node.host(), isTls ? node.tlsPort() : node.port(), isTls, isThisServer);
    }

    /** Closes the links to former primaries. Commands that wait for a silent one then go to its successor. */
    void closeOutdated(ClusterView view) {
        if (links.isEmpty()) {
            return;
        }
        Set<Address> primaries =
                view.shards().stream().map(shard -> address(view, shard)).collect(Collectors.toSet());
        links.forEach((place, link) -> {
            if (!primaries.contains(place.address)) {
                links.remove(place);
                link.close(new IOException("it is no primary any more"));
            }
        });
    }

    void close() {
        synchronized (this) {
            isClosed = true;
        }
        links.values().forEach(link -> link.close(new IOException(SERVER_ENDS)));
    }

    synchronized boolean isClosed() {
        return isClosed;
    }
}
