package dev.torc.proxy.client;

import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.request.RequestParser;
import dev.torc.protocol.request.Requests;
import dev.torc.proxy.hotkeys.HotKeys;
import dev.torc.proxy.link.Handover;
import dev.torc.proxy.link.LinkTable;
import dev.torc.proxy.link.LoopMemory;
import dev.torc.proxy.link.NodeStats;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.EventLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * State that the clients of one event loop share: buffers, connections to nodes, timers. Only the loop's thread may use
 * it.
 */
public final class ClientLoop {
    /** Most commands that are parsed at a time. */
    static final int COMMANDS_MAX = 128;

    private static final long CHECK_NS = 100_000_000;

    /** A longer gap between two checks means that a command of the node has held up this loop. */
    private static final long STALL_NS = 2_000_000_000L;

    /** Pause between two checks whether the nodes that report changed keys can be reached. */
    private static final long TRACKING_CHECK_NS = 1_000_000_000;

    /** Time for which connections to a node that lost its keys stay open, so that pending requests can be answered. */
    private static final long RETIRE_NS = 1_000_000_000;

    private final EventLoop loop;
    private final ProxyState proxy;
    private final LoopMemory memory;
    private final UserLinks links;
    private final Requests requests = new Requests(COMMANDS_MAX);
    private final RequestParser parser = new RequestParser(requests);
    private final TransactionParts.Reader transactionReader = new TransactionParts.Reader();
    private final Dispatcher dispatcher;
    private final WarmUp warmUp;
    private final PrimariesInfo primariesInfo;
    private final ReplicaReads replicaReads = new ReplicaReads();
    private final SearchTurns searches = new SearchTurns();
    private final @Nullable HotKeys hotKeys;
    private final MemcachedDispatcher memcached;
    private final LoopStats stats;
    private final SessionRoutes sessions;
    private final Set<Tracking> tracking = new LinkedHashSet<>();
    private final Set<Subscriptions> subscribers = new LinkedHashSet<>();

    /** The placements that were replaced less than {@link #RETIRE_NS} ago, oldest first. */
    private final Deque<Placement> recent = new ArrayDeque<>();

    private Placement placement;
    private long nextTrackingCheckNs;
    private long tickedNs;
    private long transactions;

    public ClientLoop(EventLoop loop, ProxyState proxy, LoopMemory memory) {
        this.loop = loop;
        this.proxy = proxy;
        this.stats = proxy.newLoopStats();
        this.memory = memory;
        this.links = new UserLinks(loop, memory, proxy.settings().nodes());
        this.placement = proxy.placement();
        this.dispatcher = new Dispatcher(this);
        this.memcached = new MemcachedDispatcher(this);
        this.sessions = new SessionRoutes(this);
        this.warmUp = new WarmUp(this);
        this.primariesInfo = new PrimariesInfo(this);
        int hot = proxy.settings().hotKeys();
        this.hotKeys = hot == 0 ? null : new HotKeys(links.own(), placement, proxy.written(), hot);
        this.nextTrackingCheckNs = loop.turnStartNs();
        this.tickedNs = loop.turnStartNs();
    }

    /**
     * Serves an accepted connection. Returns null if it is refused.
     *
     * @param speaksMemcached whether the client speaks memcached's protocol instead of Redis's
     */
    public @Nullable ConnectionHandler open(Connection connection, boolean speaksMemcached) {
        if (!proxy.clientComes()) {
            refuse(connection, speaksMemcached);
            return null;
        }
        long id = proxy.nextClientId();
        Client client = speaksMemcached
                ? new MemcachedClient(this, connection, id)
                : settings().hostsSessions()
                        ? new SessionClient(this, connection, id)
                        : new Client(this, connection, id);
        if (!client.state().begin(proxy.settings().tenants())) {
            refuse(connection, speaksMemcached);
            proxy.clientLeaves();
            return null;
        }
        proxy.byId().put(client.id(), client);
        return client;
    }

    private static void refuse(Connection connection, boolean speaksMemcached) {
        connection.farewell(Errors.MAX_CLIENTS.encoded(speaksMemcached));
    }

    void closed(Client client) {
        client.state().leave();
        proxy.byId().remove(client.id());
        proxy.clientLeaves();
    }

    /** Runs housekeeping. Returns after how many nanoseconds to run it again. */
    public long tick(long nowNs) {
        if (proxy.localNode() != null && nowNs - tickedNs > STALL_NS) {
            links.restartTimeouts(nowNs);
        }
        tickedNs = nowNs;
        links.check(nowNs);
        sessions.check(nowNs);
        if (hotKeys != null) {
            hotKeys.check();
        }
        if (!tracking.isEmpty() && nowNs - nextTrackingCheckNs >= 0) {
            nextTrackingCheckNs = nowNs + TRACKING_CHECK_NS;
            List.copyOf(tracking).forEach(Tracking::check);
        }
        return CHECK_NS;
    }

    /** Runs an action on this loop after a delay. */
    void later(long delayNs, Runnable action) {
        loop.schedule(action, delayNs);
    }

    /** Applies a new placement of the keys. */
    public void moveTo(Placement now) {
        Handover.follow(links(), placement, now);
        recent.addLast(placement);
        placement = now;
        sessions.update();
        if (hotKeys != null) {
            hotKeys.moveTo(now);
        }
        List.copyOf(tracking).forEach(Tracking::moved);
        List.copyOf(subscribers).forEach(Subscriptions::moved);
        replicaReads.retire(node -> !isPlaced(node, now));
        later(RETIRE_NS, this::retireLinks);
    }

    private void retireLinks() {
        recent.removeFirst();
        links.retire(node -> !isPlaced(node, placement) && recent.stream().noneMatch(old -> isPlaced(node, old)));
    }

    private static boolean isPlaced(NodeAddress node, Placement placement) {
        return placement.shards().stream()
                .anyMatch(shard ->
                        shard.primary().equals(node) || shard.replicas().contains(node));
    }

    /** Applies settings that have changed. */
    public void settingsChanged() {
        links.settings(proxy.settings().nodes());
        sessions.update();
    }

    SessionRoutes sessions() {
        return sessions;
    }

    LoopStats stats() {
        return stats;
    }

    Placement placement() {
        return placement;
    }

    void suspectTopology() {
        proxy.suspectTopology();
    }

    long nowNs() {
        return loop.turnStartNs();
    }

    EventLoop eventLoop() {
        return loop;
    }

    ProxyState proxy() {
        return proxy;
    }

    ClientSettings settings() {
        return proxy.settings();
    }

    LoopMemory memory() {
        return memory;
    }

    /** Returns this loop's connections to nodes that belong to the proxy's own user. */
    LinkTable links() {
        return links.own();
    }

    /** Returns this loop's connections to nodes that belong to a user of the nodes. */
    LinkTable links(Tenant user) {
        return links.of(user);
    }

    /** Returns how many connections to nodes this loop has. May be called from any thread. */
    int connectionsToNodes() {
        return links.size() + sessions.links.size();
    }

    /** Returns the figures of each node. May be called from any thread. */
    Map<NodeAddress, NodeStats> nodes() {
        return links.own().stats();
    }

    Requests requests() {
        return requests;
    }

    TransactionParts.Reader transactionReader() {
        return transactionReader;
    }

    /** Returns a number that no other cross-shard transaction of this loop has. */
    long nextTransaction() {
        return ++transactions;
    }

    RequestParser parser() {
        return parser;
    }

    /** Returns the tracking state of each client that has CLIENT TRACKING on. */
    Set<Tracking> tracking() {
        return tracking;
    }

    /** Returns the subscriptions of each client that has ever had some. */
    Set<Subscriptions> subscribers() {
        return subscribers;
    }

    /** Returns the loop's hot keys, or null if the proxy keeps none. */
    @Nullable HotKeys hotKeys() {
        return hotKeys;
    }

    SearchTurns searches() {
        return searches;
    }

    ReplicaReads replicaReads() {
        return replicaReads;
    }

    PrimariesInfo primariesInfo() {
        return primariesInfo;
    }

    WarmUp warmUp() {
        return warmUp;
    }

    MemcachedDispatcher memcached() {
        return memcached;
    }

    Dispatcher dispatcher() {
        return dispatcher;
    }
}
