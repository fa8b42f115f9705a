package dev.torc.app;

import dev.torc.manager.ManagerProcess;
import dev.torc.server.admin.AdminServer;
import dev.torc.server.admin.Exposition;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import picocli.CommandLine.Option;

/** A manager's admin port and its options. Without it, nobody misses one manager of three until a second one fails. */
final class ManagerMetrics {
    @Option(
            names = "--admin-port",
            paramLabel = "N",
            description = "port for /metrics, /health/live and /health/ready (default: none)")
    private int port;

    @Option(
            names = "--admin-bind",
            paramLabel = "ADDRESS",
            description = "address for the admin port (default: ${DEFAULT-VALUE})")
    private String bind = "127.0.0.1";

    /** Opens the port. Returns null if none is wanted. */
    @Nullable AdminServer serve(ManagerProcess manager, Logger log) throws IOException {
        return port == 0 ? null : new AdminServer(bind, port, () -> text(manager), manager::isReady, log);
    }

    private static String text(ManagerProcess manager) {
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
