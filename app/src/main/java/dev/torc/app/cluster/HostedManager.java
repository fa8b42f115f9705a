package dev.torc.app.cluster;

import dev.torc.app.process.Supervisor;
import dev.torc.app.process.Supervisor.End;
import dev.torc.manager.ManagerProcess;
import dev.torc.manager.ManagerSettings;
import dev.torc.server.admin.AdminServer;
import dev.torc.server.admin.Exposition;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A manager in this process, which can be started again after it has failed. Thread-safe. */
public final class HostedManager implements Supervisor.Child {
    private static final Logger LOG = LoggerFactory.getLogger(HostedManager.class);

    private final ManagerOptions options;
    private volatile @Nullable Running running;

    public HostedManager(ManagerOptions options) {
        this.options = options;
    }

    /** @throws UsageException if an option is invalid */
    @Override
    public synchronized Supervisor.Run start(Consumer<End> onEnd) throws IOException {
        ManagerSettings settings = UsageException.checking("", options::settings);
        Running started = new Running(
                settings, ManagerProcess.start(settings, why -> onEnd.accept(new End("failed", true, why))));
        try {
            started.openAdminPort();
        } catch (IOException e) {
            started.close();
            throw e;
        }
        running = started;
        LOG.info(
                "Manager {} of cluster {} runs, pid {}",
                settings.id(),
                settings.cluster(),
                ProcessHandle.current().pid());
        return started;
    }

    /** Rereads the passwords and the list of managers. A manager that is not running reads them when it starts. */
    public synchronized void reload() throws IOException {
        if (running instanceof Running current) {
            options.reload(current.manager);
            current.health.rest();
        }
    }

    /** Returns Prometheus' text format, or nothing while the manager is not running. */
    public Optional<String> metrics() {
        return Optional.ofNullable(running).map(Running::metrics);
    }

    private final class Running implements Supervisor.Run {
        private final int id;
        private final ManagerProcess manager;
        private final HealthMetrics health;
        private @Nullable AdminServer admin;

        Running(ManagerSettings settings, ManagerProcess manager) {
            id = settings.id();
            this.manager = manager;
            health = new HealthMetrics(settings, manager::coordinationSettings, options.machine);
        }

        void openAdminPort() throws IOException {
            if (options.adminPort != 0) {
                admin = new AdminServer(options.adminBind, options.adminPort, this::metrics, manager::isReady, LOG);
            }
        }

        /** Only the active manager reports the cluster's health, so that each series exists once. */
        String metrics() {
            if (manager.isActive()) {
                return ownMetrics(manager) + health.text();
            }
            health.rest();
            return ownMetrics(manager);
        }

        @Override
        public void close() {
            synchronized (HostedManager.this) {
                LOG.info("Manager {} stops", id);
                running = null;
                if (admin != null) {
                    admin.close();
                }
                health.close();
                manager.close();
            }
        }
    }

    private static String ownMetrics(ManagerProcess manager) {
        return new Exposition()
                .gauge("torc_manager_active", "1 on the active manager", manager.isActive() ? 1 : 0)
                .gauge(
                        "torc_manager_cut_off",
                        "1 if ZooKeeper refuses this manager, or has not answered for seconds",
                        manager.problem() == null ? 0 : 1)
                .gauge(
                        "torc_manager_ready",
                        "1 while this manager is in the quorum and reaches all running managers",
                        manager.isReady() ? 1 : 0)
                .gauge(
                        "torc_manager_zookeeper_leader",
                        "1 on the manager that leads the embedded ZooKeeper",
                        manager.isZooKeeperLeader() ? 1 : 0)
                .text();
    }
}
