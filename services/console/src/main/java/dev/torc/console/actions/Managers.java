package dev.torc.console.actions;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Problem;
import dev.torc.console.live.ManagerView;
import dev.torc.console.live.Watcher;
import dev.torc.nodes.NodeAccess;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The managers of the nodes that the console watches. The nodes' settings say where they are. */
public final class Managers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Managers.class);
    private static final long KEPT_NS = TimeUnit.SECONDS.toNanos(3);

    /** Managers that did not answer are left alone for so long. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(30);

    /** An older answer no longer counts as the cluster's state. */
    private static final long OUTDATED_NS = TimeUnit.SECONDS.toNanos(8);

    /** How long after the start of a question requests wait for its answer, if the previous one is outdated. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(3);

    /** The settings that say how to reach the managers. A recovery or a rotation changes them. */
    private static final List<String> ACCESS = List.of("cluster-managers", "cluster-password");

    private static final ManagerView WITHOUT_PASSWORD = new ManagerView(
            Map.of(),
            Map.of(),
            List.of(new ManagerView.Notice(
                    "warning",
                    "The cluster's state is unknown, because " + HiddenPasswordException.TEXT + ".",
                    false)));

    /** Thrown instead of connecting without a password, whose refusal would look like managers that are down. */
    private static final class HiddenPasswordException extends IOException {
        static final String TEXT = "the console's login may not read the cluster password. Use the admin password";

        HiddenPasswordException() {
            super(TEXT);
        }
    }

    private final Watcher watcher;
    private final ClusterControl.Opener opener;
    private final AtomicInteger acting = new AtomicInteger();
    private volatile ManagerView known = ManagerView.NONE;
    private volatile long nextNanos = System.nanoTime();
    private volatile long knownNanos = System.nanoTime() - OUTDATED_NS;
    private final AtomicReference<@Nullable Look> look = new AtomicReference<>();
    private Map<String, String> openedWith = Map.of();
    private volatile @Nullable NodeAccess askedAs;
    private @Nullable NodeAccess openedAs;
    private @Nullable ClusterControl control;
    private boolean closed;

    public Managers(Watcher watcher, ClusterControl.Opener opener) {
        this.watcher = watcher;
        this.opener = opener;
    }

    /** A question to the managers that is under way. */
    private record Look(long startNanos, CountDownLatch done) {}

    /** Returns what was known a few seconds ago, and asks the managers in the background. */
    public ManagerView knowledge() {
        Look next = new Look(System.nanoTime(), new CountDownLatch(1));
        NodeAccess access = watcher.access();
        boolean hasNewLogin = !Objects.equals(access, askedAs); // it may be allowed what the last one was not
        if ((hasNewLogin || next.startNanos - nextNanos >= 0) && look.compareAndSet(null, next)) {
            askedAs = access;
            if (hasNewLogin) {
                knownNanos = next.startNanos - OUTDATED_NS;
            }
            Thread.ofVirtual().name("console-managers").start(() -> look(next));
        }
        if (!(look.get() instanceof Look running) || System.nanoTime() - knownNanos < OUTDATED_NS) {
            return known;
        }
        try {
            long leftNs = running.startNanos + PATIENCE_NS - System.nanoTime();
            return running.done.await(leftNs, TimeUnit.NANOSECONDS) ? known : known.outdated();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return known.outdated();
        }
    }

    private void look(Look running) {
        try {
            closeIfMoved();
            known = control().look();
            nextNanos = System.nanoTime() + KEPT_NS;
        } catch (IOException | RuntimeException e) {
            LOG.debug("the managers are not asked for now", e);
            known = e instanceof HiddenPasswordException ? WITHOUT_PASSWORD : ManagerView.NONE;
            nextNanos = System.nanoTime() + PAUSE_NS;
        } finally {
            knownNanos = System.nanoTime();
            look.set(null);
            running.done.countDown();
        }
    }

    private synchronized void closeIfMoved() {
        try {
            if (control != null && acting.get() == 0) {
                Map<String, String> now = settings();
                if (!Objects.equals(watcher.access(), openedAs)
                        || !ACCESS.stream().allMatch(name -> Objects.equals(now.get(name), openedWith.get(name)))) {
                    control.close();
                    control = null;
                }
            }
        } catch (IOException e) {
            LOG.debug("the nodes do not say whether the managers have moved", e);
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

    /** Returns the options with which {@code torc cluster} reaches the managers that {@link #act} has used. */
    synchronized List<String> options() {
        List<String> options = new ArrayList<>(List.of("--managers", openedWith.getOrDefault("cluster-managers", "")));
        if (openedWith.get("cluster-name") instanceof String name) {
            options.addAll(List.of("--cluster-name", name));
        }
        if (!openedWith.getOrDefault("cluster-password", "").isEmpty()) {
            options.addAll(List.of("--password-file", "FILE"));
        }
        if (!openedWith.getOrDefault("cluster-tls-keys", "").isEmpty()) {
            options.addAll(List.of("--tls-keys", "FILE", "--tls-trusted", "FILE"));
        }
        return options;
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
            if (!settings.containsKey("cluster-password")) { // a cluster without a password has an empty one
                throw new HiddenPasswordException();
            }
            control = opener.open(settings, access);
            openedWith = settings;
            openedAs = access;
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
        if (control != null && watcher.isResting() && look.get() == null && acting.get() == 0) {
            control.close();
            control = null;
            known = ManagerView.NONE;
            nextNanos = System.nanoTime();
            knownNanos = nextNanos - OUTDATED_NS;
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
