package dev.torc.proxy;

import dev.torc.commands.feature.hosting.HostedSessions;
import dev.torc.memory.PageHeap;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.proxy.client.ClientLoop;
import dev.torc.proxy.client.ProxyMetrics;
import dev.torc.proxy.client.ProxyState;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.link.LoopMemory;
import dev.torc.proxy.sentinel.DiscoverySettings;
import dev.torc.proxy.sentinel.Sentinel;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.topology.AskedUsers;
import dev.torc.proxy.topology.IsolationWatch;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.NodeVersions;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.TopologySource;
import dev.torc.server.KeylessProcess;
import dev.torc.server.Serving;
import dev.torc.server.TorcServer;
import dev.torc.server.admin.AdminServer;
import dev.torc.server.session.NetworkMemory;
import dev.torc.topology.SharedSettings;
import dev.torc.transport.AddressUnavailableException;
import dev.torc.transport.BindAddress;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.Endpoint;
import dev.torc.transport.EventLoop;
import dev.torc.transport.Listener;
import dev.torc.transport.LoopTask;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.Transport;
import dev.torc.transport.TransportConfig;
import dev.torc.transport.Transports;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running proxy. */
public final class ProxyServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyServer.class);

    private static final String THREADS = "torc-proxy";
    private static final int EXIT_FAILED = 1;
    public static final int BACKLOG = 511;
    private static final int KEEP_ALIVE_SECONDS = 300;

    private static final ErrorReply DENIED =
            ErrorReply.of("DENIED the proxy is running in protected mode: it has no password, and so"
                    + " accepts connections only from its own machine. Set one with --password-file. If only trusted machines"
                    + " can reach this port, --protected-mode no opens it without a password.");

    /** In node timeouts. A failover takes about two if it must also replace the active manager. */
    private static final int ISOLATION_TIMEOUTS = 4;

    private final PageHeap pages = new PageHeap(PageHeap.RANGE);
    private final NetworkMemory.Budget budget;
    private final Map<EventLoop, ClientLoop> loops = new ConcurrentHashMap<>();
    private final ProxyState state;
    private final Transport transport;

    /** The node whose event loops serve this proxy, or null if it has its own. */
    private final @Nullable TorcServer node;

    private final List<String> portProblems = new ArrayList<>();
    private final List<Integer> divertedTlsPorts = new ArrayList<>();
    private final @Nullable Listener plain;
    private final @Nullable Listener encrypted;
    private volatile @Nullable Listener memcached;
    private final @Nullable AdminServer admin;
    private volatile @Nullable Sentinel sentinel;
    private final AskedUsers users;
    private final IsolationWatch isolation;
    private volatile ProxySettings settings;
    private volatile TopologySource topology;
    private volatile boolean draining;

    /**
     * Begins to listen and to serve clients.
     *
     * @param source creates the source of the topology, which passes each change to the given consumer
     * @throws IOException if an address is not available, or a file of the TLS settings is invalid
     */
    public ProxyServer(String version, ProxySettings settings, Function<Consumer<Placement>, TopologySource> source)
            throws IOException {
        this(version, settings, source, null);
    }

    /** @param node a started server whose event loops serve the clients, or null. Close it before the proxy */
    public ProxyServer(
            String version,
            ProxySettings settings,
            Function<Consumer<Placement>, TopologySource> source,
            @Nullable TorcServer node)
            throws IOException {
        this.settings = settings;
        this.node = node;
        budget = new NetworkMemory.Budget(settings.memoryBytes());
        state = new ProxyState(settings.clients(), this::suspectTopology);
        state.topologyRefresh(this::refreshTopology);
        state.budgets().memory(settings.memoryBytes());
        topology = source.apply(this::moveTo);
        topology.onHealth(this::healthChanged);
        moveTo(topology.first());
        users = new AskedUsers(login(settings), state::placement, state.users()::haveClients, state::users);
        state.users().source(users::ask);
        TransportConfig config = new TransportConfig(settings.loops(), THREADS, true, this::open, this::housekeeping);
        transport = node == null ? Transports.choose(config) : node.transport();
        if (node != null) {
            state.localNode(node.hosting());
            for (EventLoop loop : transport.loops()) {
                CompletableFuture.runAsync(() -> repeat(housekeeping(loop), loop), loop)
                        .join();
            }
        }
        useCertificates();
        plain = listen(settings.port(), false);
        encrypted = listen(settings.tlsPort(), true);
        memcached = listen(settings.memcachedPort(), false);
        sentinel = openSentinel();
        boolean servesReplicaPort = false;
        if (sentinel instanceof Sentinel discovery
                && tryListen(settings.discovery().replicaPort(), "clients of replicas", "--sentinel-replica-port")
                        != null) {
            state.masters(discovery::masterOf);
            servesReplicaPort = true;
        }
        if (node != null && settings.discovery().ownNode() instanceof NodeAddress own) {
            int usual = tlsPort() != 0 ? tlsPort() : port();
            int replica = servesReplicaPort ? settings.discovery().replicaPort() : usual;
            HostedSessions.of(node.state()).portDistances(usual - own.port(), replica - own.port());
        }
        Listener local = settings.socket() instanceof Endpoint.Unix socket ? listenLocally(socket) : null;
        Listener first = plain != null ? plain : encrypted != null ? encrypted : local;
        if (first != null) {
            state.process(new KeylessProcess(version, new Serving(transport, THREADS, pages, budget), first));
        }
        if (node == null) {
            transport.start();
        }
        moveTo(topology.first()); // passes the topology to the event loops too
        admin = settings.adminPort() == 0
                ? null
                : new AdminServer(
                        Objects.requireNonNullElse(
                                settings.adminBind(),
                                addresses().getFirst().resolve().getHostAddress()),
                        Math.max(0, settings.adminPort()),
                        new ProxyMetrics(state, loops.values(), budget::used)::text,
                        this::isReady,
                        LOG);
        isolation = new IsolationWatch(users::login, state::placement, this::isolationTimeoutMs, state::isolated);
        isolation.start();
        if (admin != null) {
            admin.serveHealth("primary", this::isBesideWorkingPrimary);
        }
    }

    /** A proxy that is cut off still takes its own node for the primary, long after another was promoted. */
    private boolean isBesideWorkingPrimary() {
        Placement placement = state.placement();
        return isReady() && settings.discovery().isBesidePrimary(placement) && !isolation.hasFailed(placement);
    }

    private long isolationTimeoutMs() {
        long chosenMs = settings.isolationTimeoutMs();
        return chosenMs >= 0
                ? chosenMs
                : ISOLATION_TIMEOUTS * Math.max(topology.nodeTimeoutMs(), SharedSettings.DEFAULT_TIMEOUT_MILLIS);
    }

    private static NodeLogin login(ProxySettings settings) throws IOException {
        LinkSettings nodes = settings.clients().nodes();
        TlsConfig tls = settings.nodeTls();
        return new NodeLogin(
                nodes.user(),
                nodes.password(),
                tls == null ? null : TlsClient.sockets(tls),
                nodes.secret(),
                nodes.peers());
    }

    private void useCertificates() throws IOException {
        if (node == null) {
            TlsConfig.Library library =
                    settings.tls() instanceof TlsConfig tls ? tls.library() : TlsConfig.Library.AUTO;
            transport.tls().admitPeers(settings.clients().nodes().peers().tls(), library);
        }
        if (settings.tls() instanceof TlsConfig tls) {
            if (node == null) {
                transport.tls().serve(tls);
            }
            for (int port : divertedTlsPorts) {
                transport.tls().serve(port, tls);
            }
        }
        if (settings.nodeTls() != null) {
            transport.tls().connectWith(node == null ? settings.nodeTls() : node.outgoingTls());
        }
    }

    private List<BindAddress> addresses() {
        return Stream.of(settings.bind().strip().split("\\s+", -1))
                .map(BindAddress::parse)
                .toList();
    }

    /** Listens on one port of all addresses. Returns the first address's listener, or null if the port is off. */
    private @Nullable Listener listen(int port, boolean tls) throws IOException {
        if (port == 0) {
            return null;
        }
        if (node != null) {
            divert(node, port, tls);
        }
        List<Listener> opened = new ArrayList<>(List.of(listen(addresses().getFirst(), Math.max(0, port), tls)));
        for (BindAddress address : addresses().stream().skip(1).toList()) {
            try {
                opened.add(listen(address, opened.getFirst().port(), tls));
            } catch (IOException e) {
                if (!(e instanceof AddressUnavailableException && address.optional())) {
                    opened.forEach(Listener::close);
                    throw e;
                }
            }
        }
        return opened.getFirst();
    }

    private Listener listenLocally(Endpoint.Unix socket) throws IOException {
        if (node != null) {
            throw new IOException("a proxy inside a node cannot have a Unix socket (expected: --sessions false)");
        }
        return transport.listen(socket);
    }

    private @Nullable Sentinel openSentinel() {
        DiscoverySettings discovery = settings.discovery();
        if (!(tryListen(discovery.port(), "Sentinel clients", "--sentinel-port") instanceof Listener listener)) {
            return null;
        }
        int clientPort = tlsPort() != 0 ? tlsPort() : port();
        return new Sentinel(discovery, listener.port(), clientPort, pages, this::isReady, () -> topology);
    }

    /** Returns a sentence for each optional port that could not be opened. */
    public List<String> portProblems() {
        return List.copyOf(portProblems);
    }

    /** Returns how many clients have been disconnected for lack of memory. */
    public long evictedClients() {
        return state.budgets().disconnectedClients();
    }

    /** Returns null if the port is off or unavailable. A real Sentinel may still have it during a migration. */
    private @Nullable Listener tryListen(int port, String clients, String option) {
        try {
            if (port > 0 && port == settings.adminPort()) {
                throw new IOException("it is the admin port");
            }
            return listen(port, tlsPort() != 0);
        } catch (IOException e) {
            String problem = "Port " + port + " is unavailable, so " + clients + " are not served. Free it and restart,"
                    + " or choose another " + option + " on all machines: " + e.getMessage();
            LOG.warn("{}", problem);
            portProblems.add(problem);
            return null;
        }
    }

    private Listener listen(BindAddress address, int port, boolean tls) throws IOException {
        return transport.listen(new Endpoint.Tcp(address.resolve(), port, BACKLOG, KEEP_ALIVE_SECONDS, tls));
    }

    private void divert(TorcServer from, int port, boolean tls) throws IOException {
        if (port < 0) {
            throw new IOException("a proxy inside a node needs fixed ports");
        }
        from.hosting().divert(port, this::open);
        if (tls) {
            divertedTlsPorts.add(port);
            useCertificates();
        }
    }

    private static void repeat(LoopTask task, EventLoop loop) {
        loop.schedule(() -> repeat(task, loop), task.run(loop.turnStartNs()));
    }

    private LoopTask housekeeping(EventLoop loop) {
        ClientLoop clients = new ClientLoop(loop, state, new LoopMemory(pages, budget));
        loops.put(loop, clients);
        return clients::tick;
    }

    private @Nullable ConnectionHandler open(Connection connection) {
        if (sentinel instanceof Sentinel discovery && connection.localAddress().endsWith(":" + discovery.port())) {
            return discovery.open(connection, settings.clients().clientsMax());
        }
        ClientLoop clients = loops.get(connection.loop());
        int port = memcachedPort();
        boolean speaksMemcached = connection.isUnix()
                ? state.placement().isMemcached()
                : port != 0 && connection.localAddress().endsWith(":" + port);
        if (!connection.isLocal() && isProtected()) {
            connection.farewell(DENIED.encoded(speaksMemcached));
            return null;
        }
        return clients == null ? null : clients.open(connection, speaksMemcached);
    }

    /** A pool stays open if the proxy has no more access to its servers than any other machine. */
    private boolean isProtected() {
        ProxySettings now = settings;
        if (!now.isProtected()
                || !(now.clients().tenants().get(Tenant.DEFAULT) instanceof Tenant anonymous)
                || anonymous.needsPassword()) {
            return false;
        }
        Placement placement = state.placement();
        boolean hasLogin = now.clients().nodes().password() != null || now.nodeTls() != null;
        return placement.hasUsers()
                || hasLogin
                || placement.shards().stream()
                        .map(shard -> shard.primary().resolved())
                        .anyMatch(
                                server -> server != null && server.getAddress().isLoopbackAddress());
    }

    private void healthChanged() {
        if (sentinel instanceof Sentinel discovery) {
            discovery.refresh();
        }
    }

    private void suspectTopology() {
        topology.suspect();
    }

    private void refreshTopology(Consumer<Boolean> then) {
        topology.refresh(users.login(), then);
    }

    private void moveTo(Placement placement) {
        DiscoverySettings own = settings.discovery();
        boolean isReplaced = own.isBesidePrimary(state.placement()) && !own.isBesidePrimary(placement);
        if (node != null && isReplaced && !placement.shards().isEmpty()) {
            endScriptsOf(node);
        }
        state.placement(placement);
        loops.forEach((loop, clients) -> loop.execute(() -> clients.moveTo(placement)));
        if (sentinel instanceof Sentinel discovery) {
            discovery.moveTo(placement);
        }
    }

    /** Frees the event loops of a replaced primary, so that this machine's clients reach the new one. */
    private static void endScriptsOf(TorcServer replaced) {
        if (!replaced.hosting().scripts().killSlow()) {
            LOG.error(
                    "This primary was replaced during a script that has written and cannot be stopped. The node exits without the script's writes. Fix the script, or raise the cluster's node timeout");
            Runtime.getRuntime().halt(EXIT_FAILED);
        }
    }

    /** Whether clients can be served. Load balancers ask for it at {@code /health}. */
    private boolean isReady() {
        return !draining
                && (node == null || node.isOpen())
                && !state.isIsolated()
                && !state.placement().shards().isEmpty()
                && !isStuckBesideReplica();
    }

    /** Whether a script holds up this proxy's event loops, although other machines serve all clients. */
    private boolean isStuckBesideReplica() {
        return node != null
                && node.hosting().scripts().isBusy()
                && !settings.discovery().isBesidePrimary(state.placement());
    }

    /**
     * Applies new settings. All clients stay connected.
     *
     * @param source creates another source of the topology; null to keep the current one
     * @throws IOException if a file of the TLS settings is invalid, or the cluster refuses the new settings; nothing
     *     has changed then
     * @throws IllegalArgumentException if the new settings need a restart
     */
    public synchronized void reload(ProxySettings now, @Nullable Function<Consumer<Placement>, TopologySource> source)
            throws IOException {
        if (!now.fits(settings)) {
            throw new IllegalArgumentException(
                    "other ports, addresses, Sentinel names, threads or hot-keys, or TLS for the first time, need a restart");
        }
        NodeLogin login = login(now);
        if (topology.isKnown()) {
            tryOut(login, source);
        }
        ProxySettings before = settings;
        settings = now;
        try {
            useCertificates();
        } catch (IOException e) {
            settings = before;
            throw e;
        }
        users.login(login);
        budget.limit(now.memoryBytes());
        state.budgets().memory(now.memoryBytes());
        state.settings(now.clients());
        loops.forEach((loop, clients) -> loop.execute(clients::settingsChanged));
        if (source != null) {
            TopologySource old = topology;
            old.close();
            state.forgetNodes();
            topology = source.apply(this::moveTo);
            topology.onHealth(this::healthChanged);
            moveTo(topology.first());
        }
    }

    /** Throws if new settings would cut the proxy off from its nodes, as a mistyped address or password does. */
    private void tryOut(NodeLogin login, @Nullable Function<Consumer<Placement>, TopologySource> source)
            throws IOException {
        Placement placement = state.placement();
        if (source != null) {
            try (TopologySource trial = source.apply(_ -> {})) {
                placement = trial.first();
                if (!trial.isKnown()) {
                    throw new IOException(
                            "cannot get the topology with the new settings. Check the addresses, passwords and TLS files");
                }
            }
        }
        if (placement.hasUsers() && !placement.shards().isEmpty()) {
            login.tryAt(placement.shards().getFirst().primary());
        }
    }

    /** Throws if the server or cluster behind the proxy is a Torc older than 1.2.0. */
    public void requireSupportedNodes(ProxySettings settings) throws IOException {
        NodeVersions.requireSupported(state.placement(), login(settings));
    }

    /** Returns the port for plain connections, or 0 if there is none. */
    public int port() {
        return plain == null ? 0 : plain.port();
    }

    /** Returns the port for connections with TLS, or 0 if there is none. */
    public int tlsPort() {
        return encrypted == null ? 0 : encrypted.port();
    }

    /** Returns the port for memcached's protocol, or 0 if there is none. */
    public int memcachedPort() {
        Listener listener = memcached;
        return listener == null ? 0 : listener.port();
    }

    /** Returns the port of {@code /metrics} and {@code /health}, or 0 if there is none. */
    public int adminPort() {
        return admin == null ? 0 : admin.port();
    }

    /** Returns the port for Sentinel clients, or 0 if there is none. */
    public int sentinelPort() {
        return sentinel instanceof Sentinel discovery ? discovery.port() : 0;
    }

    /** Returns how many clients are connected. */
    public int clients() {
        return transport.connections();
    }

    /** Returns the memory in bytes that requests and replies take on their way. */
    public long usedBytes() {
        return budget.used();
    }

    /**
     * Accepts no new connections and requests, answers those it has, and closes their connections.
     *
     * @return whether all requests were answered in time
     */
    public boolean drain(long timeoutMs) throws InterruptedException {
        draining = true;
        return transport.drain(timeoutMs);
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close();
        }
        isolation.close();
        topology.close();
        users.close();
        transport.close();
        pages.close();
    }
}
