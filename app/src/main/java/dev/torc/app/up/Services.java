package dev.torc.app.up;

import dev.torc.app.cluster.HostedManager;
import dev.torc.app.cluster.ManagerOptions;
import dev.torc.app.logging.Logging;
import dev.torc.app.process.AddressFile;
import dev.torc.app.process.ChildProcess;
import dev.torc.app.process.ChildStatus;
import dev.torc.app.process.Lifeline;
import dev.torc.app.process.LocalPorts;
import dev.torc.app.process.Supervisor;
import dev.torc.app.up.Processes.Setup;
import dev.torc.app.warmup.Priorities;
import dev.torc.terminal.Problem;
import dev.torc.transport.peer.PeerTlsMode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Supervises a machine's manager, node and proxy in one {@link Generation}. The manager runs in this process. One
 * thread changes this object, and any may read it.
 */
final class Services implements AutoCloseable {
    /** Set by the launcher to its own path. */
    private static final String LAUNCHER = "TORC_LAUNCHER";

    private final Configuration configuration;
    private final UpDirectory directory;
    private final Notices notices;
    private final ProxyReport proxyReport;
    private final Map<Part, Supervisor> running = new ConcurrentSkipListMap<>();
    private final Map<Part, InetSocketAddress> adminAddresses = new ConcurrentHashMap<>();
    private volatile @Nullable HostedManager manager;

    /** The process that has the proxy, which is usually the node's. */
    private @Nullable ChildProcess proxy;

    private int ensembleSize;
    private boolean isManagerOutdated;
    private boolean persists;

    /** A machine that has served before must return even without its manager, for example on a full disk. */
    private final boolean isNew;

    Services(Configuration configuration, Notices notices) {
        this.configuration = configuration;
        this.directory = configuration.directory();
        this.notices = notices;
        isNew = Files.notExists(directory.topology());
        proxyReport = new ProxyReport(notices, System::nanoTime);
    }

    /** Prepares a {@code torc} command that ends with this process, and has a single output stream. */
    static ProcessBuilder launcher(List<String> arguments) throws IOException {
        String launcher = System.getenv(LAUNCHER);
        if (launcher == null) {
            throw new IOException("'up' must be started by the 'torc' script");
        }
        List<String> command = new ArrayList<>(arguments);
        command.addFirst(launcher);
        ProcessBuilder builder = Lifeline.attach(new ProcessBuilder(command));
        builder.environment().put("TORC_NO_BUILD", "1");
        return builder.redirectErrorStream(true);
    }

    /** Writes the configuration, and has the processes reload it. The manager starts, restarts or stops as needed. */
    void configure(Setup setup) throws IOException {
        PeerList voters = setup.voters();
        int id = voters.idOf(setup.self());
        if ((id == 0 || voters.seats().size() != ensembleSize)
                && running.remove(Part.MANAGER) instanceof Supervisor supervisor) {
            if (id == 0) {
                notices.log("This machine has been replaced, so its manager stops.");
            }
            supervisor.close();
            manager = null;
        }
        Files.createDirectories(directory.node());
        new NodeFile(configuration.options(), directory).write(configuration.node(voters));
        UpDirectory.write(directory.proxyOptions(), configuration.proxy(voters));
        isManagerOutdated = manager != null;
        if (proxy != null) {
            proxy.filesChanged();
        }
        if (id == 0 || manager != null) {
            reload();
        }
        if (id != 0) {
            List<String> owners = configuration
                    .credentials()
                    .ownerMarks(
                            setup.peers().idOf(setup.self()), setup.generation().number());
            if (directory.claimManager(id, owners)) {
                notices.log(
                        "The manager's state is from before a recovery, or for another secret or seat, so the manager starts empty. The data is kept.");
            }
            ensembleSize = voters.seats().size();
            if (manager == null) {
                startManager(configuration.manager(id, setup.peers()));
            }
        }
    }

    private void startManager(List<String> arguments) {
        HostedManager hosted = new HostedManager(ManagerOptions.parse(arguments));
        manager = hosted;
        supervise(Part.MANAGER, onEnd -> {
            Logging.includeThisThread();
            Priorities.favourDeciding();
            return hosted.start(onEnd);
        });
    }

    void startNodeAndProxy() {
        ChildProcess node = startProcess(Part.NODE);
        proxy = configuration.hostsSessions() ? node : startProcess(Part.PROXY);
    }

    private ChildProcess startProcess(Part part) {
        ChildProcess process = new ChildProcess(
                () -> prepare(part),
                line -> notices.print("[" + part + "] " + line),
                () -> notices.log("The " + part + " is frozen, and will be restarted."));
        supervise(part, process);
        return process;
    }

    private void supervise(Part part, Supervisor.Child child) {
        Supervisor supervisor = new Supervisor(part.toString(), child, notices::log);
        if (persists || (part == Part.MANAGER && !isNew)) {
            supervisor.persist();
        }
        running.put(part, supervisor);
    }

    private ProcessBuilder prepare(Part part) throws IOException {
        List<String> command = new ArrayList<>();
        if (part == Part.NODE) {
            command.addAll(List.of("server", directory.nodeConfig().toString()));
            command.addAll(adminOptions(Part.NODE));
        }
        if (part == Part.PROXY || configuration.hostsSessions()) {
            command.addAll(List.of(part == Part.PROXY ? "proxy" : "--with-proxy", "@" + directory.proxyOptions()));
            command.addAll(adminOptions(Part.PROXY));
        }
        ProcessBuilder builder = launcher(command);
        new AddressFile(directory.addresses()).passTo(builder);
        builder.environment().put(PeerTlsMode.VARIABLE, directory.peerTls().toString());
        builder.environment()
                .merge(
                        "TORC_JAVA_OPTS",
                        new MemoryPlan(configuration.options()).javaOptions(part),
                        (users, own) -> own + " " + users);
        return configuration.options().isVerbose ? builder : Lifeline.attachQuiet(builder);
    }

    private List<String> adminOptions(Part part) throws IOException {
        if (configuration.adminAddress(part) instanceof InetSocketAddress given) {
            adminAddresses.put(part, given);
            return List.of();
        }
        // Chosen for each process, because another socket may have taken the last one's port.
        InetSocketAddress admin = new InetSocketAddress("127.0.0.1", LocalPorts.anyFree());
        adminAddresses.put(part, admin);
        return List.of("--admin-bind", admin.getHostString(), "--admin-port", Integer.toString(admin.getPort()));
    }

    /** Has the manager and the proxy load the files that they lack. The node gets its changes as commands instead. */
    void reload() {
        if (proxy != null) {
            proxy.reloadIfNeeded();
        }
        try {
            if (isManagerOutdated && manager instanceof HostedManager hosted) {
                hosted.reload();
            }
            isManagerOutdated = false;
            notices.rejectedFiles(Part.MANAGER, "");
        } catch (IOException | IllegalArgumentException e) {
            notices.rejectedFiles(Part.MANAGER, Problem.of(e));
        }
    }

    boolean haveCurrentFiles() {
        return !isManagerOutdated && (proxy == null || proxy.hasCurrentFiles());
    }

    void reportProblems() {
        notices.quietProblem(
                "manager",
                running.get(Part.MANAGER) instanceof Supervisor supervisor
                                && supervisor.startProblem() instanceof String reason
                        ? "This machine's manager cannot start, and keeps trying: " + reason
                        : null);
        proxyReport.update(proxy == null ? ChildStatus.NONE : proxy.status());
    }

    boolean hasProxy() {
        return proxy != null && proxy.status().hasProxy();
    }

    /** Whether a new machine's manager has yet to show that it can start. */
    boolean awaitsManager() {
        return isNew
                && !persists
                && running.get(Part.MANAGER) instanceof Supervisor supervisor
                && supervisor.pid() == 0;
    }

    boolean runs(Part part) {
        return running.containsKey(part);
    }

    Optional<String> managerMetrics() {
        return Optional.ofNullable(manager).flatMap(HostedManager::metrics);
    }

    /** Returns where the node or the proxy serves its metrics and health checks. */
    @Nullable InetSocketAddress adminAddress(Part part) {
        return adminAddresses.get(part);
    }

    /** Makes sure that one failing child no longer takes down the others. */
    void persist() {
        persists = true;
        running.values().forEach(Supervisor::persist);
    }

    void requireAlive() throws IOException {
        if (running.values().stream().anyMatch(supervisor -> supervisor.failure() != null)) {
            throw new IOException("a process cannot start; see its messages above");
        }
    }

    @Override
    public void close() {
        running.values().forEach(Supervisor::close);
        running.clear();
        adminAddresses.clear();
        manager = null;
        proxy = null;
        reportProblems();
        notices.rejectedFiles(Part.MANAGER, "");
    }
}
