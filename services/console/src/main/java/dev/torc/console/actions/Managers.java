package dev.torc.console.actions;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Problem;
import dev.torc.console.live.ManagerView;
import dev.torc.console.live.Watcher;
import dev.torc.nodes.NodeAccess;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The managers of the nodes that the console watches. The nodes' settings say where they are. */
public final class Managers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Managers.class);
    private static final long KEPT_NS = TimeUnit.SECONDS.toNanos(3);

    /** Managers that did not answer are left alone for so long. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(30);

    private final Watcher watcher;
    private final ClusterControl.Opener opener;
    private final AtomicBoolean looking = new AtomicBoolean();
    private final AtomicInteger acting = new AtomicInteger();
    private volatile ManagerView known = ManagerView.NONE;
    private volatile long nextNanos = System.nanoTime();
    private @Nullable ClusterControl control;
    private boolean closed;

    public Managers(Watcher watcher, ClusterControl.Opener opener) {
        this.watcher = watcher;
        this.opener = opener;
    }

    /** Returns at once what was known some seconds ago, and asks the managers in the background. */
    public ManagerView knowledge() {
        if (System.nanoTime() - nextNanos >= 0 && looking.compareAndSet(false, true)) {
            Thread.ofVirtual().name("console-managers").start(this::look);
        }
        return known;
    }

    private void look() {
        try {
            known = control().look();
            nextNanos = System.nanoTime() + KEPT_NS;
        } catch (IOException | RuntimeException e) {
            LOG.debug("the managers are not asked for now", e);
            known = ManagerView.NONE;
            nextNanos = System.nanoTime() + PAUSE_NS;
        } finally {
            looking.set(false);
        }
    }

    /** Runs an action, or says what it would do. {@link #rest} leaves the connection open meanwhile. */
    List<String> act(Action action, boolean isPreview) throws IOException {
        acting.incrementAndGet();
        try {
            return isPreview ? control().preview(action) : control().run(action);
        } finally {
            acting.decrementAndGet();
        }
    }

    /** @throws IOException if there are no managers, or the nodes do not say where */
    private synchronized ClusterControl control() throws IOException {
        if (closed) {
            throw new IOException("the console is shutting down");
        }
        if (control == null) {
            NodeAccess access = watcher.access();
            if (access == null) {
                throw new Problem(Problem.UNAUTHORIZED, "nobody has logged in who may see the cluster's settings");
            }
            Map<String, String> settings = settings();
            if (settings.getOrDefault("cluster-managers", "").isEmpty()) {
                throw Problem.badRequest("these nodes have no managers of Torc");
            }
            control = opener.open(settings, access);
        }
        return control;
    }

    private Map<String, String> settings() throws IOException {
        List<RespValue> pairs = checked(
                        watcher.ask(words("CONFIG", "GET", "cluster-*", "tls-protocols", "tls-cipher*")))
                .items();
        Map<String, String> settings = new HashMap<>();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            settings.put(pairs.get(i).text(), pairs.get(i + 1).text());
        }
        return settings;
    }

    /** Ends the connection to the managers while no page is open and no action runs. */
    public synchronized void rest() {
        if (control != null && watcher.isResting() && !looking.get() && acting.get() == 0) {
            control.close();
            control = null;
            known = ManagerView.NONE;
            nextNanos = System.nanoTime();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (control != null) {
            control.close();
            control = null;
        }
    }
}
