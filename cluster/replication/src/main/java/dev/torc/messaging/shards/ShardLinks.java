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
 * several loops share the links of one, because all nodes together must not open too many to a primary.
 *
 * <p>Searches and their hints have other links, so that no invalidation waits behind them. Thread-safe.
 */
final class ShardLinks {
    private static final String SERVER_ENDS = "this server is shutting down";
    private static final String DEPOSED = "it is no longer a primary";

    /** Most links of all nodes to one database of a primary. A larger cluster has one for each node. */
    private static final int LINKS_MAX = 256;

    /** Most links of all nodes to a primary for searches, unless that leaves a node fewer than its least. */
    private static final int POOLED_MAX = 1024;

    private static final int POOL_LEAST = 4;
    private static final int POOL_MAX = 32;

    private record Place(Address address, int db, int loop, boolean isForHints) {}

    private final ServerState server;
    private final LoopConnector connector;
    private final Map<Place, ShardLink> links = new ConcurrentHashMap<>();
    private final Map<Address, LinkPool> pools = new ConcurrentHashMap<>();
    private boolean isClosed;

    ShardLinks(ServerState server, LoopConnector connector) {
        this.server = server;
        this.connector = connector;
    }

    /** Returns the number of the event loop whose links carry another loop's commands. */
    static int carrierOf(int loop, ClusterView view) {
        return loop % Math.max(1, LINKS_MAX / nodesOf(view));
    }

    /** Returns how many searches a node may have at one primary at a time. */
    static int poolSize(ClusterView view) {
        return Math.clamp(POOLED_MAX / nodesOf(view), POOL_LEAST, POOL_MAX);
    }

    private static int nodesOf(ClusterView view) {
        int nodes = 0;
        for (ClusterView.Shard shard : view.shards()) {
            nodes += 1 + shard.replicas().size();
        }
        return Math.max(1, nodes);
    }

    /** Returns the first loop's link to a database of a shard's primary. Its commands run in their order. */
    ShardLink to(ClusterView view, ClusterView.Shard shard, int db) {
        return to(view, shard, db, 0);
    }

    /** @param carrier result of {@link #carrierOf} */
    ShardLink to(ClusterView view, ClusterView.Shard shard, int db, int carrier) {
        return at(new Place(address(view, shard), db, carrier, false));
    }

    /** Returns the link to a shard's primary for commands that nobody waits for. */
    ShardLink forHints(ClusterView view, ClusterView.Shard shard) {
        return at(new Place(address(view, shard), 0, 0, true));
    }

    /** Returns the links to a shard's primary for commands that may take long. */
    LinkPool pool(ClusterView view, ClusterView.Shard shard) {
        Address address = address(view, shard);
        LinkPool pool = pools.get(address);
        return pool != null ? pool : addPool(address);
    }

    private synchronized LinkPool addPool(Address address) {
        LinkPool pool = pools.computeIfAbsent(
                address, _ -> new LinkPool(loop -> new ShardLink(connector, server, address, 0, loop)));
        if (isClosed) {
            pool.close(new IOException(SERVER_ENDS));
        }
        return pool;
    }

    private ShardLink at(Place place) {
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
        return new Address(node.host(), node.portFor(isTls), isTls, isThisServer);
    }

    /** Closes the links to former primaries. Commands that wait for a silent one then go to its successor. */
    void closeOutdated(ClusterView view) {
        if (links.isEmpty() && pools.isEmpty()) {
            return;
        }
        Set<Address> primaries =
                view.shards().stream().map(shard -> address(view, shard)).collect(Collectors.toSet());
        links.forEach((place, link) -> {
            if (!primaries.contains(place.address)) {
                links.remove(place);
                link.close(new IOException(DEPOSED));
            }
        });
        pools.forEach((address, pool) -> {
            if (!primaries.contains(address)) {
                pools.remove(address);
                pool.close(new IOException(DEPOSED));
            }
        });
    }

    void close() {
        synchronized (this) {
            isClosed = true;
        }
        links.values().forEach(link -> link.close(new IOException(SERVER_ENDS)));
        pools.values().forEach(pool -> pool.close(new IOException(SERVER_ENDS)));
    }

    synchronized boolean isClosed() {
        return isClosed;
    }
}
