package dev.torc.app.cluster;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.TlsFiles;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ManagerSettings;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link ClusterHealth} among a manager's metrics. It connects at the first scrape. Thread-safe. */
final class HealthMetrics implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HealthMetrics.class);

    /** A silent node can delay a look. The scrape then gets the previous one. */
    private static final long PATIENCE_MS = 1_000;

    private final ManagerSettings settings;
    private final Supplier<CoordinationSettings> managers;
    private final MachineProblems machine;
    private @Nullable ClusterObserver observer;
    private @Nullable HealthWatch watch;
    private @Nullable Thread looking;
    private boolean isClosed;
    private volatile String latest = "";

    HealthMetrics(ManagerSettings settings, Supplier<CoordinationSettings> managers, MachineProblems machine) {
        this.settings = settings;
        this.managers = managers;
        this.machine = machine;
    }

    /** Returns Prometheus' text format, which is empty while the health is unknown. */
    String text() {
        try {
            beginLook().join(PATIENCE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return latest;
    }

    private synchronized Thread beginLook() {
        if (looking == null || !looking.isAlive()) {
            looking = Thread.ofPlatform().name("health").daemon().start(this::look);
        }
        return looking;
    }

    private void look() {
        try {
            NodeAccess nodes = new NodeAccess(
                            settings.nodePassword(),
                            settings.tls() instanceof TlsFiles tls
                                    ? tls.context().getSocketFactory()
                                    : null)
                    .asMemberOf(settings.cluster(), settings.password());
            latest = watch().look(nodes).metrics();
        } catch (IOException | RuntimeException e) {
            latest = "";
            LOG.info("The metrics lack the cluster's health: {}", Problem.of(e));
        }
    }

    private synchronized HealthWatch watch() throws IOException {
        if (isClosed) {
            throw new IOException("the manager has stopped");
        }
        if (watch == null) {
            observer = new ClusterObserver(managers.get(), settings.nodePassword());
            watch = new HealthWatch(observer, machine);
        }
        return watch;
    }

    /** Disconnects until the next scrape, which then also follows a changed list of managers. */
    synchronized void rest() {
        latest = "";
        watch = null;
        if (observer != null) {
            observer.close();
            observer = null;
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        rest();
    }
}
