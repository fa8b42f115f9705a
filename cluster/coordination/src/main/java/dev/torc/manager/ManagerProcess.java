package dev.torc.manager;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.EmbeddedZooKeeper;
import dev.torc.coordination.FailPoints;
import dev.torc.coordination.Managers;
import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.topology.Paths;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Manager;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running manager. One thread decides, and handles all answers of the coordination service and the nodes. */
public final class ManagerProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ManagerProcess.class);

    private static final int FAILED = 1;

    private final @Nullable EmbeddedZooKeeper server;
    private final ScheduledExecutorService decisions;
    private final ZooKeeperCoordination coordination;
    private final NodeConnections nodes;
    private final Manager manager;
    private final @Nullable EnsembleCheck ensemble;
    private final CoordinationSettings service;
    private volatile boolean active;

    /** The directory, while it is a copy that the nodes have not confirmed. Only the deciding thread uses it. */
    private @Nullable Path unconfirmedCopy;

    private ManagerProcess(ManagerSettings settings, @Nullable EmbeddedZooKeeper server, CompletableFuture<Void> built)
            throws IOException {
        this.server = server;
        String name = "manager-" + settings.id();
        // A node's answer may arrive after the manager has stopped.
        decisions = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name(name).factory(), new ThreadPoolExecutor.DiscardPolicy());
        decisions.execute(built::join); // answers may arrive before the manager that they call is complete
        String servers = settings.zookeeper() == null ? settings.managers().connectString() : settings.zookeeper();
        service = new CoordinationSettings(
                servers,
                settings.cluster(),
                settings.tls(),
                CoordinationSettings.DEFAULT_TIMEOUT_MILLIS,
                settings.currentPassword());
        coordination = new ZooKeeperCoordination(service, this::decide);
        coordination.publish(Paths.FOLLOWS_RULES + name, new byte[0]);
        nodes = new NodeConnections(NodeAccess.of(service, settings.nodePassword()), this::decide);
        manager = new Manager(
                name,
                FailPoints.around(coordination),
                nodes,
                new SystemClocks(),
                settings.timing(),
                settings.plan(),
                LOG::info);
        ensemble = server == null ? null : new EnsembleCheck(settings.id(), server, coordination);
    }

    /** Starts a manager that halts the process if it fails. */
    public static ManagerProcess start(ManagerSettings settings) throws IOException {
        return start(settings, _ -> Runtime.getRuntime().halt(FAILED));
    }

    /**
     * Starts a manager, and its coordination server unless the settings name other servers. It begins to decide as soon
     * as a majority of the managers runs.
     *
     * @param onFailure gets the reason why the manager cannot continue. It must end the process, or have another thread
     *     close the manager
     * @throws IOException if a port or the directory cannot be used; the message names it and the reason
     * @throws IllegalArgumentException if a setting is wrong
     */
    public static ManagerProcess start(ManagerSettings settings, Consumer<String> onFailure) throws IOException {
        AtomicBoolean hasFailed = new AtomicBoolean();
        EmbeddedZooKeeper server = settings.zookeeper() != null
                ? null
                : EmbeddedZooKeeper.start(
                        settings.id(), settings.managers(), settings.directory(), settings.tls(), reason -> {
                            if (!hasFailed.getAndSet(true)) {
                                LOG.error("{}. This manager is exiting and must be restarted", reason);
                            }
                            onFailure.accept(reason);
                        });
        CompletableFuture<Void> built = new CompletableFuture<>();
        try {
            boolean isCopy = server != null && DirectoryIdentity.hasChanged(settings.directory());
            if (server != null && !isCopy) {
                DirectoryIdentity.record(settings.directory());
            }
            ManagerProcess process = new ManagerProcess(settings, server, built);
            if (isCopy) {
                LOG.warn("{} is a copy and may be outdated, so the nodes must confirm its state", settings.directory());
                process.decide(() -> process.startFromCopy(settings.directory()));
            }
            process.decisions.scheduleWithFixedDelay(
                    () -> process.carryOut(process::tick), 0, Timing.TICK_NANOS, TimeUnit.NANOSECONDS);
            return process;
        } catch (IOException | RuntimeException e) {
            if (server != null) {
                server.close();
            }
            throw e;
        } finally {
            built.complete(null);
        }
    }

    /** Runs an action on the thread that decides. */
    private void decide(Runnable action) {
        decisions.execute(() -> carryOut(action));
    }

    /** Runs an action and logs its failure. Without this, the executor would silently end a repeated action. */
    private void carryOut(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            LOG.error("A decision failed; the manager continues", e);
        }
    }

    private void startFromCopy(Path directory) {
        unconfirmedCopy = directory;
        manager.startsFromCopy();
    }

    private void tick() {
        manager.tick();
        active = manager.isActive();
        if (unconfirmedCopy instanceof Path directory && !manager.isUnconfirmedCopy()) {
            unconfirmedCopy = null;
            try {
                DirectoryIdentity.record(directory);
            } catch (IOException e) {
                LOG.warn("Cannot write to {}, so the next start will treat it as a copy again", directory, e);
            }
        }
    }

    /** Takes new addresses for the other managers, unless ZooKeeper is external. */
    public void readdress(Managers managers) {
        if (server != null) {
            server.readdress(managers);
            coordination.readdress(managers.connectString());
        }
    }

    /** Returns how a tool reaches the coordination service now. */
    public CoordinationSettings coordinationSettings() {
        String servers = server == null ? service.servers() : server.managers().connectString();
        return new CoordinationSettings(
                servers, service.cluster(), service.tls(), service.timeoutMillis(), service.currentPassword());
    }

    /** Returns whether this manager is the active one. */
    public boolean isActive() {
        return active;
    }

    /** Returns why this manager has no connection to the coordination service, or null if there is no problem. */
    public @Nullable String problem() {
        return coordination.problem();
    }

    /** Returns whether this manager is in the quorum, and could form one with any other running manager. */
    public boolean isReady() {
        return problem() == null && coordination.connection() > 0 && (ensemble == null || ensemble.isReady());
    }

    /** Returns whether this manager's embedded ZooKeeper server leads the ensemble. */
    public boolean isZooKeeperLeader() {
        return server != null && server.isLeader();
    }

    /** Ends this manager. Another one takes over. */
    @Override
    public void close() {
        if (ensemble != null) {
            ensemble.close();
        }
        coordination.close();
        nodes.close();
        decisions.shutdownNow();
        if (server != null) {
            server.close();
        }
    }
}
