package dev.torc.app.cluster;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.TlsFiles;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ManagerSettings;
import dev.torc.nodes.NodeAccess;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link ClusterHealth} among a manager's metrics. It connects at the first scrape. Thread-safe. */
final class HealthMetrics implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HealthMetrics.class);

    /** A silent node delays a look. This stays well below the time that Prometheus gives a scrape. */
    private static final long PATIENCE_MS = 4_000;

    private final ManagerSettings settings;
    private final Supplier<CoordinationSettings> managers;
    private final MachineProblems machine;
    private @Nullable ClusterObserver observer;
    private @Nullable HealthWatch watch;
    private @Nullable Future<String> looking;
    private boolean isClosed;

    HealthMetrics(ManagerSettings settings, Supplier<CoordinationSettings> managers, MachineProblems machine) {
        this.settings = settings;
        this.managers = managers;
        this.machine = machine;
    }

    /** Returns Prometheus' text format, which is empty while the health is unknown. */
    String text() {
        try {
            return currentLook().get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.info("The metrics lack the cluster's health: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return "";
    }

    private synchronized Future<String> currentLook() {
        if (looking == null || looking.isDone()) {
            FutureTask<String> task = new FutureTask<>(this::look);
            Thread.ofPlatform().name("health").daemon().start(task);
            looking = task;
        }
        return looking;
    }

    private String look() throws IOException {
        SSLSocketFactory tls =
                settings.tls() instanceof TlsFiles files ? files.context().getSocketFactory() : null;
        NodeAccess nodes =
                new NodeAccess(settings.nodePassword(), tls).asMemberOf(settings.cluster(), settings.password());
        return watch().look(nodes).metrics();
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
