package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandTable;
import dev.torc.heap.SharedHeap;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.tenant.NodeUsers;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.server.KeylessProcess;
import dev.torc.server.hosting.LocalHosting;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.transport.Connection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** State that all event loops of a proxy share. Any thread may use it. */
public final class ProxyState {
    static final String ISOLATED = "this proxy reaches no working primary; connect to another";

    private final Runnable topologyHint;
    private final long startedNs = System.nanoTime();
    private final AtomicLong ids = new AtomicLong();
    private final AtomicInteger clients = new AtomicInteger();

    private final AtomicInteger blockedClients = new AtomicInteger();

    /**
     * Clients of all loops by their id. Other threads may read only what never changes, and numbers that may be
     * slightly old.
     */
    private final NavigableMap<Long, Client> byId = new ConcurrentSkipListMap<>();

    private final CommandTable<Boolean> commands =
            CommandTable.<Boolean>builder().registerRest(true, _ -> true).build();
    private final NodeUsers users = new NodeUsers(commands);
    private final WrittenKeys written = new WrittenKeys();
    private final LongAdder hotReplies = new LongAdder();
    private final SlowRequests slow = new SlowRequests();
    private final CrossSlot crossSlot = new CrossSlot();
    private final InvalidatingScripts invalidatingScripts = new InvalidatingScripts();
    private final Pause pause = new Pause();
    private final AtomicInteger databases = new AtomicInteger(1);
    private final Budgets budgets = new Budgets();
    private final List<LoopStats> loops = new CopyOnWriteArrayList<>();
    private volatile @Nullable KeylessProcess process;
    private volatile WholeDatabases whole = WholeDatabases.NONE;
    private volatile ClientSettings settings;
    private volatile Placement placement;
    private volatile boolean isIsolated;
    private volatile @Nullable LocalHosting localNode;
    private volatile Function<Connection, @Nullable NodeAddress> masters = _ -> null;
    private volatile Consumer<Consumer<Boolean>> topologyRefresh = then -> then.accept(true);

    /** @param topologyHint runs when a node behaves as if the topology had changed */
    public ProxyState(ClientSettings settings, Runnable topologyHint) {
        this.settings = settings;
        this.placement = ClusterPlacement.of(List.of());
        this.topologyHint = topologyHint;
    }

    /** Names the node on whose event loops the proxy runs, before the first client connects. */
    public void localNode(LocalHosting node) {
        localNode = node;
    }

    @Nullable LocalHosting localNode() {
        return localNode;
    }

    /** See {@link LocalHosting#isStandingIn}. */
    boolean isStandingIn() {
        return localNode instanceof LocalHosting node && node.isStandingIn();
    }

    /** Sets the source of {@link #masterOf}. */
    public void masters(Function<Connection, @Nullable NodeAddress> source) {
        masters = source;
    }

    /** Returns the master that INFO and ROLE name to a client that expects a replica, or null for any other client. */
    @Nullable NodeAddress masterOf(Connection client) {
        return masters.apply(client);
    }

    public Budgets budgets() {
        return budgets;
    }

    /** Sets what INFO describes, before the first client of Redis's protocol connects. */
    public void process(KeylessProcess described) {
        process = described;
    }

    /** Returns the sections of INFO that a server has too, with the proxy's own values of some fields. */
    String info(Set<String> wanted, Map<String, ?> own) {
        KeylessProcess described = process;
        return described == null ? "" : described.info(wanted, own).toString();
    }

    /** Returns the counters of a new event loop. */
    LoopStats newLoopStats() {
        LoopStats stats = new LoopStats();
        loops.add(stats);
        return stats;
    }

    /** Returns how many requests the nodes have answered. */
    long requests() {
        return loops.stream().mapToLong(loop -> loop.requests).sum();
    }

    /** Returns the cluster's whole databases, as a node has told them when a client first selected one. */
    WholeDatabases whole() {
        return whole;
    }

    /** Returns the home slot of a database that is pinned or has a rule for all keys, or {@link Homes#NO_SLOT}. */
    int homeOfWhole(Placement current, int database) {
        return whole.has(database)
                ? WholeDatabases.homeOf(database)
                : current.homes().ofWhole(database);
    }

    void whole(WholeDatabases told) {
        whole = told;
    }

    long lastClientId() {
        return ids.get();
    }

    long uptimeSeconds() {
        return (System.nanoTime() - startedNs) / 1_000_000_000;
    }

    CommandTable<Boolean> commands() {
        return commands;
    }

    /** Returns the users that ACL SETUSER has made at the nodes. */
    public NodeUsers users() {
        return users;
    }

    /** Takes what ACL LIST returns at the nodes. Clients of deleted users are disconnected. */
    public void users(List<String> lines) {
        Set<Tenant> deleted = users.take(lines);
        if (deleted.isEmpty()) {
            return;
        }
        for (Client client : byId.values()) {
            Tenant tenant = client.state().tenant();
            if (tenant != null && deleted.contains(tenant)) {
                client.connection().loop().execute(() -> client.breakOff("its user was deleted"));
            }
        }
    }

    /** Returns how many databases the nodes have at least. */
    int databases() {
        return databases.get();
    }

    /** Notes that the nodes have a database. */
    void hasDatabase(int number) {
        databases.accumulateAndGet(number + 1, Math::max);
    }

    /** Forgets what is known of the nodes, because there are others now. */
    public void forgetNodes() {
        databases.set(1); // clients that are in a whole database stay there, so it stays whole until the next SELECT
    }

    CrossSlot crossSlot() {
        return crossSlot;
    }

    InvalidatingScripts invalidatingScripts() {
        return invalidatingScripts;
    }

    Pause pause() {
        return pause;
    }

    WrittenKeys written() {
        return written;
    }

    void countHotReply() {
        hotReplies.increment();
    }

    /** Returns how many GETs the proxy has answered itself. */
    public long hotReplies() {
        return hotReplies.sum();
    }

    public SlowRequests slow() {
        return slow;
    }

    public ClientSettings settings() {
        return settings;
    }

    /** Replaces the settings. Clients stay connected. */
    public synchronized void settings(ClientSettings now) {
        settings = now.after(settings);
    }

    public Placement placement() {
        return placement;
    }

    public void placement(Placement now) {
        placement = now;
    }

    public boolean isIsolated() {
        return isIsolated;
    }

    /** Sets whether the proxy is cut off from its cluster. If so, its clients are disconnected, so that they move. */
    public void isolated(boolean now) {
        isIsolated = now;
        if (now) {
            byId.values().forEach(client -> client.connection().loop().execute(() -> client.breakOff(ISOLATED)));
        }
    }

    void suspectTopology() {
        topologyHint.run();
    }

    /** Sets the source of {@link #refreshTopology}. */
    public void topologyRefresh(Consumer<Consumer<Boolean>> source) {
        topologyRefresh = source;
    }

    /** Tells {@code then}, on any thread, whether the event loops have been sent the current topology. */
    void refreshTopology(Consumer<Boolean> then) {
        topologyRefresh.accept(then);
    }

    /** Counts a new client. Returns false if there are too many. */
    boolean clientComes() {
        if (clients.incrementAndGet() > settings.clientsMax() || !SharedHeap.PROCESS.hasRoomForClient()) {
            clients.decrementAndGet();
            return false;
        }
        return true;
    }

    Iterable<Client> clientsBetween(long afterId, long lastId) {
        return byId.subMap(afterId, false, lastId, true).values();
    }

    Map<Long, Client> byId() {
        return byId;
    }

    void clientLeaves() {
        clients.decrementAndGet();
    }

    public int clients() {
        return clients.get();
    }

    /** Returns the number of clients whose command waits on a node for a key or for replicas. */
    AtomicInteger blockedClients() {
        return blockedClients;
    }

    long nextClientId() {
        return ids.incrementAndGet();
    }
}
