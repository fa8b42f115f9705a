package dev.torc.app.cluster;

import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.nodes.NodeAccess;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds a {@link ClusterHealth} repeatedly. It reads the nodes' settings less often, because that needs connections.
 */
final class HealthWatch {
    private static final long SETTINGS_NS = TimeUnit.SECONDS.toNanos(10);

    private final ClusterObserver observer;
    private final MachineProblems machine;
    private @Nullable SettingProblems settings;
    private long settingsAtNs;
    private long settingsEpoch;

    HealthWatch(ClusterObserver observer, MachineProblems machine) {
        this.observer = observer;
        this.machine = machine;
    }

    /** @throws IOException if the managers do not answer */
    synchronized ClusterHealth look(NodeAccess nodes) throws IOException {
        ClusterReport report = observer.look();
        long epoch = report.topology().epoch();
        if (settings == null || epoch != settingsEpoch || System.nanoTime() - settingsAtNs > SETTINGS_NS) {
            settings = SettingProblems.of(report, nodes);
            settingsAtNs = System.nanoTime();
            settingsEpoch = epoch;
        }
        return ClusterHealth.of(report, settings, machine);
    }
}
