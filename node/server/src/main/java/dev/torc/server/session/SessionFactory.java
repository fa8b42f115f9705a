package dev.torc.server.session;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.heap.SharedHeap;
import dev.torc.memory.PageHeap;
import dev.torc.persistence.DiskPersistence;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.server.hosting.LocalHosting;
import dev.torc.server.hosting.LocalReader;
import dev.torc.server.hosting.Opening;
import dev.torc.server.hosting.SessionHost;
import dev.torc.server.hosting.SessionPort;
import dev.torc.settings.NetworkSettings;
import dev.torc.storage.FileNames;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.EventLoop;
import dev.torc.transport.HandlerFactory;
import dev.torc.transport.LoopTask;
import dev.torc.transport.Transport;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Decides which connections become sessions, and creates what the sessions of an event loop share. */
public final class SessionFactory implements HandlerFactory, LocalHosting {
    private final ServerState server;
    private final LocalReads localReads;
    private final NetworkMemory.Budget budget;
    private final ClientEviction eviction;
    final PageHeap pages;
    private final DiskPersistence persistence;
    final BusyLoops busyLoops;
    private final ConnectionReserve reserve = new ConnectionReserve();
    private final ConcurrentHashMap<EventLoop, LoopContext> contexts = new ConcurrentHashMap<>();
    private final Map<Integer, HandlerFactory> diverted = new ConcurrentHashMap<>();

    public SessionFactory(
            ServerState server,
            NetworkMemory.Budget budget,
            ClientEviction eviction,
            PageHeap pages,
            DiskPersistence persistence) {
        this.server = server;
        this.localReads = LocalReads.of(server);
        this.budget = budget;
        this.eviction = eviction;
        this.pages = pages;
        this.persistence = persistence;
        this.busyLoops = new BusyLoops(server, contexts.keySet());
    }

    /** Whether only clients of this machine are let in. */
    private boolean isProtected() {
        return server.settings().network.protectedMode.isOn() && !server.requiresPassword();
    }

    /** Sets the transport whose clients get an answer while a script holds up their event loops. */
    public void attend(Transport transport) {
        busyLoops.transport(transport);
    }

    public ConnectionReserve reserve() {
        return reserve;
    }

    private LoopContext context(EventLoop loop) {
        return contexts.computeIfAbsent(
                loop, l -> new LoopContext(l, server, budget, eviction, pages, persistence, this));
    }

    @Override
    public @Nullable ConnectionHandler open(Connection connection) {

        if (!diverted.isEmpty() && diverted.get(connection.socket().localPort()) instanceof HandlerFactory other) {
            return other.open(connection);
        }
        if (isProtected() && !connection.isLocal()) {
            return refuse(connection, Errors.PROTECTED_MODE);
        }
        LoopContext context = context(connection.loop());
        Session session =
                isMemcached(connection) ? new MemcachedSession(context, connection) : new Session(context, connection);
        return register(session) ? session : refuse(connection, Errors.MAX_CLIENTS);
    }

    @Override
    public SessionHost open(Connection carrier, Opening opening, SessionPort port) {
        return new HostedSession(context(carrier.loop()), carrier, opening, port);
    }

    @Override
    public @Nullable ClusterView viewForLocalReads() {
        return localReads.isOn() && server.cluster() instanceof Cluster cluster ? cluster.view() : null;
    }

    @Override
    public LocalReader newReader(EventLoop loop) {
        return new PortReader(context(loop));
    }

    @Override
    public void divert(int port, HandlerFactory handlers) {
        diverted.put(port, handlers);
    }

    @Override
    public boolean isAt(String host, int port) {
        return server.cluster() instanceof Cluster cluster
                && cluster.view().myself() instanceof ClusterView.Node self
                && self.host().equals(host)
                && (self.port() == port || self.tlsPort() == port);
    }

    @Override
    public RunningScripts scripts() {
        return RunningScripts.of(server);
    }

    @Override
    public boolean isStandingIn() {
        return busyLoops.responderOfThisThread() != null;
    }

    /** Adds a new session to the server's, on probation if there are too many. Only memcached's can be refused. */
    boolean register(Session session) {
        long most = server.settings().network.maxClients.longValue() + reserve.size();
        if (session.connection.isNearTransportLimit()
                || !SharedHeap.PROCESS.hasRoomForClient()
                || !server.clients().add(session.client(), most)) {
            if (session instanceof MemcachedSession) {
                return false;
            }
            server.clients().addBeyondLimit(session.client());
            session.beginProbation(reserve);
        }
        session.context.sessions.add(session);
        budget.count(Client.OBJECT_BYTES);
        return true;
    }

    /** Whether the client connected to a port or Unix socket for memcached's protocol. */
    private boolean isMemcached(Connection connection) {
        NetworkSettings network = server.settings().network;
        if (connection.isUnix()) {
            // The address has the path without repeated slashes, and ":0" in place of a port.
            String path = network.memcachedUnixSocket.value().replaceAll("/+", "/");
            return FileNames.value(connection.localAddress()).equals(path + ":0");
        }
        int port = (connection.isTls() ? network.memcachedTlsPort : network.memcachedPort).intValue();
        return port != 0 && connection.localAddress().endsWith(":" + port);
    }

    private @Nullable ConnectionHandler refuse(Connection connection, ErrorReply why) {
        connection.farewell(why.encoded(isMemcached(connection)));
        server.clients().countRefused();
        return null;
    }

    /**
     * Creates the background work of an event loop, which also copies records for snapshots.
     *
     * @param share decides with {@code loops} which partitions are this loop's
     */
    public LoopTask housekeeping(EventLoop loop, int share, int loops) {
        persistence.onCopying(() -> hurry(loop));
        return new Housekeeping(context(loop), share, loops);
    }

    private static void hurry(EventLoop loop) {
        try {
            loop.hurryHousekeeping();
        } catch (RejectedExecutionException e) {
            // The loop has ended; the saving thread goes on without it.
        }
    }
}
