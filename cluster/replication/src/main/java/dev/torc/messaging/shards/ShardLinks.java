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

/**
 * The links to the shards' primaries, one for each database in use and each event loop that sends. A loop serves its
 * own links, so its commands wake no other loop here, and wait for none that runs a long script. In a large cluster
 * several loops share the links of one, because all nodes together must not open too many to a primary. Thread-safe.
 */
final class ShardLinks {
    private static final String SERVER_ENDS = "this server ends";

    /** Most links of all nodes to one database of a primary. A larger cluster has one for each node. */
    private static final int LINKS_MAX = 256;

    private record Place(Address address, int db, int loop) {}

    private final ServerState server;
    private final LoopConnector connector;
    private final Map<Place, ShardLink> links = new ConcurrentHashMap<>();
    private boolean isClosed;

    ShardLinks(ServerState server, LoopConnector connector) {
        this.server = server;
        this.connector = connector;
    }

    /** Returns the number of the event loop whose links carry another loop's commands. */
    static int carrierOf(int loop, ClusterView view) {
        int nodes = 0;
        for (ClusterView.Shard shard : view.shards()) {
            nodes += 1 + shard.replicas().size();
        }
        return loop % Math.max(1, LINKS_MAX / Math.max(1, nodes));
    }

    /** Returns the first loop's link to a database of a shard's primary. Its commands run in their order. */
    ShardLink to(ClusterView view, ClusterView.Shard shard, int db) {
        return to(view, shard, db, 0);
    }

    /** @param carrier result of {@link #carrierOf} */
    ShardLink to(ClusterView view, ClusterView.Shard shard, int db, int carrier) {
        Place place = new Place(address(view, shard), db, carrier);
        ShardLink link = links.get(place);
        return link != null ? link : add(place);
    }

    private synchronized ShardLink add(Place place) {
        return links.computeIfAbsent(place, this::newLink);
    }

    private ShardLink newLink(Place place) {
        ShardLink link = new ShardLink(connector, server, place.address, place.db, place.loop);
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
