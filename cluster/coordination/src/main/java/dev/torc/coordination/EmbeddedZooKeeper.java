package dev.torc.coordination;

import dev.torc.filelock.LockedFile;
import dev.torc.storage.WholeFile;
import dev.torc.transport.peer.PeerTls;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DatadirCleanupManager;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.Follower;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.server.quorum.MultipleAddresses;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.util.ServiceUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of ZooKeeper's servers, in this process. Those of all {@link Managers} form an ensemble, which goes on while a
 * majority of them runs; one alone is an ensemble of one. Several may run in one process, with or without TLS all
 * alike.
 *
 * <p>ZooKeeper ends its process where going on would do harm: when its disk is full, or when it cannot undo a change
 * that the others do not have. Whoever starts a server must then close it or end the process, and may start a new one.
 *
 * <p>A directory belongs to one id and may be used on other hosts and ports later. If a majority of the directories is
 * empty, those servers found a new ensemble. The others never vote with them ({@link VoteFilter}), but set their state
 * aside and rejoin empty, which is safe because the nodes can restore it.
 */
public final class EmbeddedZooKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedZooKeeper.class);

    /** Test data that is written to see whether the disk is full. */
    private static final byte[] PROBE = new byte[64 * 1024];

    /**
     * All servers of this process. When ZooKeeper wants to end the process, it does not tell which server is concerned.
     */
    private static final Set<EmbeddedZooKeeper> RUNNING = ConcurrentHashMap.newKeySet();

    /** The first client creates this znode, so its creation time identifies the ensemble. */
    private static final String FIRST_ZNODE = "/torc";

    private static final int SNAPSHOTS_KEPT = 3;
    private static final int PURGE_INTERVAL_MS = 60 * 60 * 1000;

    private final int id;
    private final Path directory;
    private final LockedFile lock;
    private final Consumer<String> onFailure;
    private final @Nullable TlsFiles tls;
    private final DatadirCleanupManager purge;
    private volatile Managers managers;
    private volatile Server server;

    private EmbeddedZooKeeper(
            int id,
            Managers managers,
            Path directory,
            @Nullable TlsFiles tls,
            LockedFile lock,
            Consumer<String> onFailure)
            throws IOException {
        this.id = id;
        this.managers = managers;
        this.directory = directory;
        this.tls = tls;
        this.lock = lock;
        this.onFailure = onFailure;
        server = new Server();
        purge = new DatadirCleanupManager(directory.toFile(), directory.toFile(), SNAPSHOTS_KEPT, PURGE_INTERVAL_MS);
    }

    /**
     * Starts a server. Returns when it accepts connections. It answers requests as soon as a majority of the managers
     * runs.
     *
     * @param id place in the list of managers, from 1
     * @param directory directory for its data, created if missing
     * @param tls certificates for peers that lack the cluster's key, or null. See also {@link ZooKeeperLogin}
     * @param onFailure gets the reason why the server cannot continue, on one of its threads
     * @throws IOException if a port or the directory cannot be used; the message names it and the reason
     */
    public static EmbeddedZooKeeper start(
            int id, Managers managers, Path directory, @Nullable TlsFiles tls, Consumer<String> onFailure)
            throws IOException {
        Managers.Address address = managers.get(id);
        checkPorts(address);
        LockedFile lock = take(directory, id);
        try {
            probeDisk(directory);
            ServiceUtils.setSystemExitProcedure(EmbeddedZooKeeper::failAll);
            EmbeddedZooKeeper embedded = new EmbeddedZooKeeper(id, managers, directory, tls, lock, onFailure);
            embedded.server.start();
            embedded.purge.start();
            RUNNING.add(embedded);
            return embedded;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Called instead of {@link System#exit}. Never returns, because ZooKeeper relies on that. */
    private static void failAll(int code) {
        String reason = "ZooKeeper has failed (its exit code " + code + ")";
        RUNNING.forEach(server -> server.onFailure.accept(reason));
        throw new IllegalStateException(reason);
    }

    /**
     * Throws if the disk is full. Does not use a channel, because ZooKeeper interrupts its threads, and that would
     * close a channel.
     */
    private static void probeDisk(Path directory) throws IOException {
        Path probe = directory.resolve("probe");
        try (FileOutputStream file = new FileOutputStream(probe.toFile())) {
            file.write(PROBE);
            file.getFD().sync();
        } catch (IOException e) {
            throw new IOException(directory + " cannot be written: " + e.getMessage(), e);
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    /** Throws if a port is taken. ZooKeeper itself would end the process, or only log that. */
    private static void checkPorts(Managers.Address address) throws IOException {
        InetAddress host = address.isLocal() ? InetAddress.getByName(address.host()) : null;
        for (int port : new int[] {address.clientPort(), address.quorumPort(), address.electionPort()}) {
            try (Socket probe = new Socket()) { // does not listen, because a child process could inherit it
                probe.setReuseAddress(true);
                probe.bind(host == null ? new InetSocketAddress(port) : new InetSocketAddress(host, port));
            } catch (IOException e) {
                throw new IOException(
                        "cannot listen on port " + port + " of manager " + address.host() + ": " + e.getMessage(), e);
            }
        }
    }

    /** Locks the directory and stores the id of its server there. */
    private static LockedFile take(Path directory, int id) throws IOException {
        Files.createDirectories(directory);
        LockedFile lock = LockedFile.tryOpen(
                directory.resolve("lock"), Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        if (lock == null) {
            throw new IOException(directory + " is in use by another manager");
        }
        try {
            Path owner = directory.resolve("myid"); // ZooKeeper expects this name
            if (!Files.exists(owner)) {
                WholeFile.write(owner, Integer.toString(id).getBytes(StandardCharsets.US_ASCII));
            }
            String found = Files.readString(owner).strip();
            if (!found.equals(Integer.toString(id))) {
                throw new IOException(directory + " belongs to manager " + found + ", not " + id);
            }
            return lock;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    private synchronized void rejoinEmpty(Server outvoted) {
        if (outvoted.isStopped) {
            return;
        }
        try {
            outvoted.stop();
            LOG.warn(
                    "Most managers belong to a separately founded ensemble, so manager {} rejoins them empty."
                            + " Its previous state is in {}, and can be deleted",
                    id,
                    setStateAside());
            server = new Server();
            server.start();
        } catch (IOException | RuntimeException e) {
            onFailure.accept("Manager " + id + " cannot rejoin the others: " + e);
        }
    }

    /** Keeps only the latest state that was set aside. */
    private Path setStateAside() throws IOException {
        Path aside = directory.resolve("outvoted");
        if (Files.exists(aside)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(aside)) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
        }
        Path state = directory.resolve(FileTxnSnapLog.version + FileTxnSnapLog.VERSION);
        return Files.move(state, aside, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Takes new addresses for the other managers. ZooKeeper updates the same fields when a host name resolves
     * differently.
     *
     * @throws IllegalArgumentException if the number of managers differs
     */
    public synchronized void readdress(Managers managers) {
        Map<Long, QuorumPeer.QuorumServer> view = server.started.join().getView();
        if (view.size() != managers.addresses().size()) {
            throw new IllegalArgumentException("changing the number of managers requires a restart");
        }
        this.managers = managers;
        for (QuorumPeer.QuorumServer other : view.values()) {
            Managers.Address address = managers.get((int) other.id);
            if (other.id != id) {
                other.hostname = address.host();
                other.addr = new MultipleAddresses(new InetSocketAddress(address.host(), address.quorumPort()));
                other.electionAddr =
                        new MultipleAddresses(new InetSocketAddress(address.host(), address.electionPort()));
            }
        }
    }

    /** Returns whether this server leads the ensemble. */
    public boolean isLeader() {
        return server.started.join().getPeerState() == QuorumPeer.ServerState.LEADING;
    }

    public Managers managers() {
        return managers;
    }

    /** Returns whether another server is this one's leader, and therefore listens on its quorum port. */
    public boolean follows(int other) {
        return servingPeer() instanceof QuorumPeer peer && peer.getLeaderId() == other;
    }

    /** Returns the IDs of the servers that are known to be outside the quorum. Only the leader knows about others. */
    public List<Integer> absentServers() {
        QuorumPeer peer = servingPeer();
        if (peer == null) {
            return List.of(id);
        }
        if (!(peer.leader instanceof Leader leader)) {
            return List.of();
        }
        List<LearnerHandler> followers = leader.getForwardingFollowers();
        return IntStream.rangeClosed(1, managers.addresses().size())
                .filter(other -> other != id
                        && followers.stream()
                                .noneMatch(each -> Long.valueOf(other)
                                        .equals(each.getLearnerHandlerInfo().get("sid"))))
                .boxed()
                .toList();
    }

    private @Nullable QuorumPeer servingPeer() {
        Future<QuorumPeer> started = server.started;
        return started.state() == Future.State.SUCCESS
                        && started.resultNow().getZabState() == QuorumPeer.ZabState.BROADCAST
                ? started.resultNow()
                : null;
    }

    /** Stops the server. Returns when its ports and its directory are free. */
    @Override
    public synchronized void close() {
        RUNNING.remove(this);
        purge.shutdown();
        try {
            server.stop();
            lock.close();
        } catch (IOException e) {
            LOG.warn("Cannot unlock the directory of manager {}: {}", id, e.getMessage());
        }
    }

    private @Nullable EnsembleGuard guard() {
        PeerTls peers = ZooKeeperLogin.peers();
        return peers.hasKey() ? new EnsembleGuard(id, this::managers, peers, TlsFiles.context(tls, peers)) : null;
    }

    /** One run of ZooKeeper on the directory. */
    private final class Server extends QuorumPeerMain {
        private final QuorumPeerConfig configuration = new QuorumPeerConfig();
        private final CompletableFuture<QuorumPeer> started = new CompletableFuture<>();
        private final Thread thread =
                Thread.ofPlatform().name("zookeeper-" + id).daemon().unstarted(this::run);
        private volatile boolean isStopped;

        Server() throws IOException {
            try {
                configuration.parseProperties(ServerProperties.of(id, managers, directory, tls));
            } catch (ConfigException e) {
                throw new IOException("ZooKeeper refuses its settings: " + e.getMessage(), e);
            }
        }

        void start() throws IOException {
            thread.start();
            try {
                started.get();
            } catch (ExecutionException e) {
                Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                throw new IOException("ZooKeeper does not start: " + cause.getMessage(), cause);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while ZooKeeper starts");
            }
        }

        private void run() {
            try {
                runFromConfig(configuration);
            } catch (IOException | AdminServerException | RuntimeException e) {
                started.completeExceptionally(e);
            } finally {
                boolean ran = !started.completeExceptionally(new IOException("it has ended"))
                        && !started.isCompletedExceptionally();
                if (ran && !isStopped) {
                    onFailure.accept("ZooKeeper has stopped");
                }
            }
        }

        void stop() throws InterruptedIOException {
            isStopped = true;
            close();
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while ZooKeeper stops");
            }
        }

        @Override
        protected QuorumPeer getQuorumPeer() throws SaslException {
            return new Peer(this);
        }
    }

    private final class Peer extends GuardedPeer {
        private final ElectionLinks election = new ElectionLinks(this);
        private final Server owner;
        private volatile long ensembleId = VoteFilter.EMPTY;

        Peer(Server owner) throws SaslException {
            super(guard());
            this.owner = owner;
        }

        @Override
        public QuorumCnxManager createCnxnManager() {
            Executor background = Thread.ofPlatform().name("rejoin").daemon()::start;
            return new FilteredVotes(this, this::ensembleId, () -> {
                var _ = owner.started.thenRunAsync(() -> rejoinEmpty(owner), background);
            });
        }

        /** Remembers the ID, because the database is briefly empty while ZooKeeper reloads it. */
        private long ensembleId() {
            if (getZkDb().getNode(FIRST_ZNODE) instanceof DataNode first) {
                ensembleId = first.stat.getCtime();
            }
            return ensembleId;
        }

        // After a failed write, the next file must not follow a torn record, because the next start would not read
        // beyond it.

        @Override
        protected Leader makeLeader(FileTxnSnapLog log) throws IOException, X509Exception {
            Leader leader = super.makeLeader(log); // listens from now on, and must not be late: see ServerProperties
            log.rollLog();
            return leader;
        }

        @Override
        protected Follower makeFollower(FileTxnSnapLog log) throws IOException {
            log.rollLog();
            return super.makeFollower(log);
        }

        @Override
        public synchronized void start() {
            try {
                super.start();
            } catch (RuntimeException e) {
                shutdown();
                throw e.getCause() instanceof IOException
                        ? new IllegalStateException(DamagedData.describe(directory, e), e)
                        : e;
            }
            election.watch();
            owner.started.complete(this);
        }

        @Override
        public synchronized void setPeerState(ServerState state) {
            if (state != getPeerState()) {
                switch (state) {
                    case LEADING -> LOG.info("Manager {} is the ZooKeeper leader", id);
                    case FOLLOWING, OBSERVING -> LOG.info("Manager {} is a ZooKeeper follower", id);
                    case LOOKING -> {
                        LOG.info("Manager {} is waiting for a quorum", id);
                        if (!owner.isStopped) {
                            endIfDiskIsFull();
                        }
                    }
                }
            }
            if (state == ServerState.LOOKING) {
                election.watch();
            } else {
                election.rest();
            }
            super.setPeerState(state);
        }

        /** Reports a full disk. ZooKeeper itself would search for a majority many times a second. */
        private void endIfDiskIsFull() {
            try {
                probeDisk(directory);
            } catch (IOException e) {
                onFailure.accept(String.valueOf(e.getMessage()));
            }
        }
    }
}
