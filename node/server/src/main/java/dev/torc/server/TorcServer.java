package dev.torc.server;

import com.sun.net.httpserver.HttpHandler;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Pause;
import dev.torc.commands.call.environment.ServerProcess.ShutdownRequest;
import dev.torc.commands.feature.maintenance.HandOverNotices;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.commands.feature.region.LocalRegion;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.commands.feature.search.StoredIndexes;
import dev.torc.commands.feature.server.PrefixesCommand;
import dev.torc.commands.feature.users.Users;
import dev.torc.memory.PageHeap;
import dev.torc.persistence.DiskPersistence;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.server.admin.AdminServer;
import dev.torc.server.hosting.LocalHosting;
import dev.torc.server.session.ClientEviction;
import dev.torc.server.session.NetworkMemory;
import dev.torc.server.session.SessionFactory;
import dev.torc.settings.ClusterSettings;
import dev.torc.settings.Settings;
import dev.torc.storage.FileNames;
import dev.torc.storage.FileStorage;
import dev.torc.storage.Storage;
import dev.torc.store.Compression;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.text.TextFile;
import dev.torc.transport.EventLoop;
import dev.torc.transport.HandlerFactory;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsPolicy;
import dev.torc.transport.Transport;
import dev.torc.transport.TransportConfig;
import dev.torc.transport.Transports;
import dev.torc.transport.epoll.EpollTransport;
import dev.torc.transport.peer.PeerTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One server: store, commands, sessions and transport, put together from settings.
 *
 * <p>Life: construct, {@link #start}, {@link #awaitEnd}, {@link #close}. Several may live in one process, as tests do.
 */
public final class TorcServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TorcServer.class);
    private static final int PARTITIONS_PER_LOOP = 4;
    private static final int PARTITIONS_MIN = 16;
    private static final int PARTITIONS_MAX = 1024;
    private static final long DRAIN_MS = 3_000;

    private static final long PAUSE_CHECK_MS = 10;

    /** What the program around provides. The defaults suit a server inside another program, such as a test. */
    public interface Surroundings {
        /** Returns the absolute path of the configuration file; empty if there is none. */
        default String configFile() {
            return "";
        }

        default String version() {
            return "embedded";
        }

        default String commit() {
            return "unknown";
        }

        /**
         * Opens a directory for snapshots or the journal.
         *
         * @param alone whether the directory must belong to this process alone, as the journal's does
         */
        default Storage openStorage(Path directory, boolean alone) throws IOException {
            return alone ? FileStorage.open(directory) : FileStorage.openShared(directory);
        }

        /** Called when the server listens, before it loads its files. */
        default void beforeLoading() {}

        /** Returns what replicates the server's data, or null. */
        default @Nullable ServerReplication replication(TorcServer server) {
            return null;
        }

        /** Returns the cluster that the server belongs to, or null. Called after {@link #replication}. */
        default @Nullable ServerCluster cluster(TorcServer server) {
            return null;
        }

        /**
         * Returns the pages that the admin port serves beside metrics and health, or null. An {@link AutoCloseable} one
         * is closed with the server.
         */
        default @Nullable HttpHandler adminPages(TorcServer server) {
            return null;
        }

        /** Returns the prefix of the names of the threads that serve clients. */
        default String loopThreads() {
            return "torc-loop";
        }

        /** Returns the path of a Unix socket that speaks TLS, or null for none. No setting asks for one. */
        default @Nullable Path tlsSocket() {
            return null;
        }

        /** Whether the process has got its code ready for clients, as far as it means to. */
        default boolean isWarm() {
            return true;
        }

        /** Lets the calling thread give way to the event loops, and a background thread to other threads too. */
        default void giveWay(boolean isBackground) {}

        /** Returns the source of time and random numbers. */
        default ServerState.World world() {
            return new SystemWorld();
        }

        /** Returns the defaults. */
        static Surroundings none() {
            return new Surroundings() {};
        }
    }

    private final Settings settings;
    private final Surroundings surroundings;
    private final PageHeap pages;
    private final ServerState state;
    private final DiskPersistence persistence;
    private final @Nullable ServerReplication replication;
    private final @Nullable ServerCluster cluster;
    private final ShutdownDelay shutdownDelay;
    private final SessionFactory sessions;
    private final MemoryKeeper memoryKeeper;
    private final CompressionThread compression;
    private final ListenSockets listening;
    private final int loops;
    private final Transport transport;
    private @Nullable SsdThreads ssd;
    private volatile boolean servesTls;
    private @Nullable AdminServer admin;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicBoolean closing = new AtomicBoolean();

    /** Creates a server that is not listening yet. */
    public TorcServer(Settings settings, CommandRegistry commands, Surroundings surroundings) throws IOException {
        this.settings = settings;
        this.surroundings = surroundings;
        int cores = Runtime.getRuntime().availableProcessors();
        int wanted = settings.network.eventLoops.intValue();
        this.loops = wanted == 0 ? cores : wanted;
        this.pages = new PageHeap(PageHeap.RANGE);
        SecureRandom seeds = new SecureRandom();
        int partitions =
                Math.clamp(Integer.highestOneBit(2 * PARTITIONS_PER_LOOP * loops - 1), PARTITIONS_MIN, PARTITIONS_MAX);
        ServerState.World world = surroundings.world();
        int databases = settings.server.databases.intValue();
        if (!settings.cluster.managers.value().isEmpty()) {
            databases = Math.max(databases, settings.cluster.databases.intValue());
        }
        WholeDatabases whole = new WholeDatabases(settings.cluster.wholeDatabases.intValue());
        databases = Math.max(databases, whole.databases());
        Keyspace keyspace = new Keyspace(partitions, databases, pages, seeds::nextLong, world.wallMs());
        keyspace.homes(Homes.of(whole, ""));
        this.state = new ServerState(keyspace, commands.renamed(settings.renamedCommands()), settings, world, LOG);
        NetworkMemory.Budget network = new NetworkMemory.Budget(settings.network.networkMemory.longValue());
        ClientEviction eviction = new ClientEviction(state, network);
        this.persistence = new DiskPersistence(state, surroundings::openStorage, this::awaitLoops, loops);
        state.persistence(persistence);
        this.replication = surroundings.replication(this);
        if (replication != null) {
            state.replication(replication);
        }
        this.cluster = surroundings.cluster(this);
        this.shutdownDelay = new ShutdownDelay(state, replication, cluster, this::loopsHaveTurned, this::isOpen);
        state.cluster(cluster);
        this.sessions = new SessionFactory(state, network, eviction, pages, persistence);
        this.memoryKeeper = new MemoryKeeper(pages, LOG);
        this.compression = new CompressionThread(state, () -> surroundings.giveWay(false));
        this.listening = new ListenSockets(settings, surroundings.tlsSocket(), LOG);
        this.transport = choose(new TransportConfig(
                loops,
                surroundings.loopThreads(),
                settings.network.coalescing.isOn(),
                sessions,
                loop -> sessions.housekeeping(loop, loop.index(), loops)));
        sessions.attend(transport);
        Serving serving = new Serving(transport, surroundings.loopThreads(), pages, network);
        state.process(new RunningProcess(this, surroundings, serving));
        new ServerWiring(state, eviction).connect();
        String fault = LocalRegion.of(state).fault();
        if (fault != null) {
            throw new IOException("Settings of regions: " + fault);
        }
        loadUsers();
    }

    /** Takes over the users of the configuration, or of the file that it names. */
    private void loadUsers() throws IOException {
        String file = settings.security.aclFile.value();
        if (!file.isEmpty() && !settings.users().isEmpty()) {
            throw new IOException("There are users in the configuration and in aclfile " + file
                    + " (expected: one of them). Move the lines that begin with 'user' into the file");
        }
        List<String> lines = file.isEmpty()
                ? settings.users()
                : state.process().readUsers().lines().toList();
        if (lines.isEmpty()) {
            if (!file.isEmpty() && !state.requiresPassword()) {
                LOG.warn("aclfile is empty, so anyone has full access without a password");
            }
            return;
        }
        List<String> faults = Users.of(state).replaceAll(lines);
        if (!faults.isEmpty()) {
            String text =
                    (file.isEmpty() ? "In the configuration, user number " : file + ":") + String.join("; ", faults);
            throw new IOException(new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
        }
    }

    private Transport choose(TransportConfig config) throws IOException {
        return switch (settings.network.transport.choice()) {
            case "netty" -> Transports.netty(config);
            case "epoll" -> new EpollTransport(config);
            default -> Transports.choose(config);
        };
    }

    /** Returns the journal as replication uses it. */
    public ReplicationJournal replicationJournal() {
        return persistence.replicationJournal();
    }

    /**
     * Binds, loads the files' data and serves clients. While it loads, clients get an error.
     *
     * @throws IOException if an address cannot be bound or the files cannot be loaded
     */
    public void start() throws IOException {
        try {
            startAll();
        } catch (RejectedExecutionException e) {
            if (isOpen()) {
                throw e;
            }
            // It was told to end while it started, so its threads take no work any more.
        }
    }

    private void startAll() throws IOException {
        Path directory = FileNames.path(settings.persistence.directory.value());
        Files.createDirectories(directory);
        NodeFolder.requireFree(directory);
        ssd = SsdThreads.start(state, LOG);
        compression.followSetting();
        persistence.beginLoading();
        readAdminPasswords();
        listening.guardLinks();
        if (settings.cluster.managers.isSet()) {
            transport.tls().admitPeers(peers(), ListenSockets.library(settings.tls));
        }
        listening.listen(transport);
        if (listening.needsTls()) {
            startTls();
        }
        if (listening.isNowhere()) {
            throw new IOException("There is nothing to listen on (expected: a port and an address, or a unixsocket)");
        }
        followAddresses();
        OpenFileLimit files = new OpenFileLimit(settings, Path.of("/proc/self"), LOG);
        files.follow();
        sessions.reserve().descriptors(files.reserved());
        new OomScore(settings.memory, Path.of("/proc/self/oom_score_adj"), LOG).follow();
        memoryKeeper.start();
        transport.start();
        startAdmin();
        surroundings.beforeLoading();
        if (replication != null) {
            replication.beforeLoading();
        }
        if (cluster != null) {
            cluster.beforeLoading();
        }
        persistence.load();
        if (replication != null) {
            replication.start();
        }
        if (cluster != null) {
            cluster.start();
        }
    }

    /**
     * Makes CONFIG SET of addresses and ports take effect at once. It is refused if the new address cannot be bound.
     */
    private void followAddresses() {
        settings.network.tcpKeepalive.onChange(() -> {
            listening.keepAlive(settings.network.tcpKeepalive.intValue());
            return null;
        });
        String noPort = "Unable to listen on this port. Check server logs.";
        settings.network.port.onChange(() -> orWhyNot(() -> listening.listenOnTcp(transport), noPort));
        settings.tls.port.onChange(() -> orWhyNot(this::relistenTls, noPort));
        settings.network.bind.onChange(() -> orWhyNot(
                () -> {
                    listening.listenOnTcp(transport);
                    relistenTls();
                },
                "Failed to bind to specified addresses."));
    }

    private void relistenTls() throws IOException {
        if (servesTls) {
            listening.listenOnTls(transport);
        } else if (listening.needsTls()) {
            startTls();
        }
    }

    private interface Attempt {
        void run() throws IOException;
    }

    private static @Nullable String orWhyNot(Attempt attempt, String complaint) {
        try {
            attempt.run();
            return null;
        } catch (IOException e) {
            LOG.warn("{}", e.getMessage());
            return complaint;
        }
    }

    private void startTls() throws IOException {
        listening.listenTls(transport);
        listening.followTls(transport);
        servesTls = true;
    }

    /** Starts the admin port if the settings name one. */
    private void startAdmin() throws IOException {
        int adminPort = settings.network.adminPort.intValue();
        if (adminPort != 0) {
            admin = new AdminServer(settings.network.adminBind.value(), adminPort, state, this::isReady, LOG);
            admin.serveHealth("warm", () -> isReady() && surroundings.isWarm());
            HttpHandler pages = surroundings.adminPages(this);
            if (pages != null) {
                admin.serveOthers(pages);
            }
        }
    }

    /** Returns the TCP port in use, also if the settings asked for a free one. */
    public int port() {
        return listening.port();
    }

    public ServerState state() {
        return state;
    }

    public Transport transport() {
        return transport;
    }

    /** Returns what makes a client of a new connection. */
    public HandlerFactory sessions() {
        return sessions;
    }

    public LocalHosting hosting() {
        return sessions;
    }

    private void readAdminPasswords() throws IOException {
        if (settings.security.adminPasswordFile.isSet()) {
            Path file = FileNames.path(settings.security.adminPasswordFile.value());
            List<String> passwords = TextFile.passwords(file);
            if (passwords.isEmpty()) {
                throw new IOException("admin-password-file, " + file + " (expected: a password)");
            }
            Users.of(state).requireAdminPassword(passwords);
        }
    }

    PageHeap pages() {
        return pages;
    }

    /**
     * Returns the certificates for connections to other servers.
     *
     * @throws IOException if a needed setting is missing
     */
    public TlsConfig outgoingTls() throws IOException {
        return ListenSockets.outgoingTls(settings.tls);
    }

    /** Returns the keys for links between the processes of this server's cluster. */
    public PeerTls peers() {
        ClusterSettings own = settings.cluster;
        return own.managers.isSet()
                ? PeerTls.accepting(() -> List.of(own.password.value(), own.extraPassword.value()))
                : PeerTls.NONE;
    }

    /** Returns the versions and ciphers that TLS may use now. */
    public TlsPolicy tlsPolicy() {
        return ListenSockets.policy(settings.tls);
    }

    public DiskPersistence persistence() {
        return persistence;
    }

    ListenSockets listening() {
        return listening;
    }

    MemoryKeeper memoryKeeper() {
        return memoryKeeper;
    }

    /** Waits until SHUTDOWN has ended the server. */
    public void awaitEnd() throws InterruptedException {
        ended.await();
    }

    public boolean isOpen() {
        return !closing.get();
    }

    private boolean isReady() {
        return isOpen()
                && persistence.loading() == null
                && (replication == null || replication.isReady())
                && (cluster == null || cluster.isReady());
    }

    /** Waits until every event loop but the caller's has ended its current turn. */
    public void awaitLoops() {
        try {
            loopsHaveTurned().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a future that completes when each event loop has ended the commands that it runs now. */
    public CompletableFuture<?> loopsHaveTurned() {
        List<EventLoop> all = new ArrayList<>(transport.loops());

        all.removeIf(EventLoop::inLoop);
        List<CompletableFuture<?>> turns = new ArrayList<>();
        for (EventLoop loop : all) {
            try {
                turns.add(CompletableFuture.runAsync(() -> {}, loop));
            } catch (RejectedExecutionException e) {
                LOG.debug("An event loop has ended, and runs no commands");
            }
        }
        return CompletableFuture.allOf(turns.toArray(CompletableFuture[]::new));
    }

    /**
     * Saves and ends the server as SHUTDOWN does, on a thread of its own.
     *
     * @return false if the server goes on, because saving failed or was aborted, or another shutdown is saving
     */
    boolean shutdown(ShutdownRequest request) {
        return shutdown(request, false);
    }

    /**
     * Saves and ends the server after a signal, which cannot be repeated: it waits for a reload or another shutdown
     * first. Not on an event loop.
     *
     * @return false if saving failed or was aborted, and the server goes on
     */
    public boolean shutdownInTurn(ShutdownRequest request) {
        return request.now() ? shutdown(request, true) : shutdownAfter(shutdownDelay.begin(), request, true);
    }

    void shutdownLater(ShutdownRequest request, Consumer<Boolean> ends) {
        ShutdownDelay.Attempt attempt = shutdownDelay.begin();
        Thread.ofPlatform().name("torc-shutdown").start(() -> ends.accept(shutdownAfter(attempt, request, false)));
    }

    private boolean shutdownAfter(ShutdownDelay.Attempt attempt, ShutdownRequest request, boolean inTurn) {
        boolean ends = false;
        try {
            if (attempt.await()) {
                ends = !isOpen() || shutdown(request, inTurn);
            } else {
                LOG.info("Shutdown aborted by SHUTDOWN ABORT");
            }
            return ends;
        } finally {
            if (!ends) {
                attempt.resumeWrites();
            }
        }
    }

    ShutdownDelay shutdownDelay() {
        return shutdownDelay;
    }

    private boolean shutdown(ShutdownRequest request, boolean inTurn) {
        RunningScripts.of(state).ending(true); // the end waits for the event loops, and for all keys
        boolean save = request.save()
                || !request.noSave() && !settings.persistence.save.value().isEmpty();
        if (save && persistence.loading() == null && !hasSaved(inTurn, request.force())) {
            RunningScripts.of(state).ending(false);
            return false;
        }
        if (request.now()) {
            HandOverNotices.of(state).skipDelay();
        }
        Thread.ofPlatform().name("torc-shutdown").start(this::close);
        return true;
    }

    /** Whether the last snapshot was taken, or its failure does not matter. */
    private boolean hasSaved(boolean inTurn, boolean force) {
        LOG.info("Saving the last snapshot");
        return switch (persistence.saveForShutdown(inTurn)) {
            case TAKEN -> true;
            case FAILED -> {
                LOG.warn(
                        "The last snapshot failed. {}",
                        force ? "Stopping anyway, as requested" : "The server keeps running");
                yield force;
            }
            case ABORTED -> {
                LOG.info("Shutdown aborted by SHUTDOWN ABORT");
                yield false;
            }
            case TURNED_AWAY -> {
                LOG.warn("The server is shutting down or reloading already");
                yield false;
            }
        };
    }

    /** SHUTDOWN ABORT: makes the shutdowns that are waiting or saving give up. Returns false if there is none. */
    boolean abortShutdown() {
        boolean wereWaiting = shutdownDelay.abort();
        return persistence.abortLastSave() || wereWaiting;
    }

    /** Gives the memory of a closed server back, for a process that goes on. All of its threads must have ended. */
    public void freeMemory() {
        if (state.keyspace().compression() instanceof Compression used) {
            used.dictionaries().close();
        }
        pages.close();
    }

    /** Removes temporary files, because the process ends without {@link #close}. */
    public void abandon() {
        persistence.abandon();
    }

    /** Answers what has been read, closes all connections and stops. May be called more than once. */
    @Override
    public void close() {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        try {
            state.pause().end(Pause.Reason.COMMAND);
            // Waiting commands are to be redirected to a new primary. Executed here, they would never be acknowledged.
            awaitEndOf(
                    () -> state.pause().isOn(state.wallMs()) && !state.pause().isOnForShutdown(state.wallMs()));
            state.pause().end(Pause.Reason.FAILOVER);
            Maintenance.of(state).end();
            while (HandOverNotices.of(state).delaysShutdown()) {
                Thread.sleep(PAUSE_CHECK_MS);
            }
            RunningScripts.of(state).ending(true);
            // Scripts that have written get a last while.
            if (!transport.drain(DRAIN_MS) && !awaitEndOf(RunningScripts.of(state)::isRunning)) {
                LOG.warn("A script that has written data is still running. Exiting without saving any of its changes");
                state.process().halt();
            }

        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (cluster != null) {
                cluster.close();
            }
            if (replication != null) {
                replication.close();
            }
            persistence.giveUp();
            transport.close();
            persistence.close();
            StoredIndexes.of(state).close();
            PrefixesCommand.stop(state);
            compression.close();
            SsdThreads values = ssd;
            if (values != null) {
                values.close();
            }
            memoryKeeper.close();
            AdminServer http = admin;
            if (http != null) {
                http.close();
            }
            // Here and not in the caller: after a signal the process ends as soon as this method has returned.
            LOG.info("Torc has stopped");
            ended.countDown();
        }
    }

    /** Waits while a condition holds, for {@link #DRAIN_MS} at most. Returns whether it has ended. */
    private boolean awaitEndOf(BooleanSupplier condition) throws InterruptedException {
        long deadlineNs = state.nanoTime() + DRAIN_MS * 1_000_000;
        while (condition.getAsBoolean() && state.nanoTime() - deadlineNs < 0) {
            Thread.sleep(PAUSE_CHECK_MS);
        }
        return !condition.getAsBoolean();
    }

    private static final class SystemWorld implements ServerState.World {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public long wallMs() {
            return System.currentTimeMillis();
        }

        @Override
        public long bootTimeMs() {
            return BootTimeClock.millis();
        }

        @Override
        public long wallMicros() {
            Instant now = Instant.now();
            return now.getEpochSecond() * 1_000_000 + now.getNano() / 1000;
        }

        @Override
        public long random() {
            return ThreadLocalRandom.current().nextLong();
        }
    }
}
