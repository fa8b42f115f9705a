package dev.torc.commands.feature.blocking;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.state.StateKey;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets clients get from WATCH to EXEC before slots leave this node. Thread-safe.
 *
 * <p>A watch cannot follow its key, so EXEC would reply as if the key had changed. Applications that watch a key in
 * order to create it take that to mean that it exists, and do not retry. A migration therefore postpones new watches,
 * and waits briefly for the open ones.
 */
public final class WatchGate {
    /** How long after its first WATCH a client is waited for. */
    public static final long GRACE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The gate opens by itself after this time, because a stuck migration must not hold up other slots. */
    private static final long CLOSED_MS = 2_000;

    private static final StateKey<ServerState, WatchGate> KEY = new StateKey<>(WatchGate::new);

    private final ServerState server;
    private final WaitList waiting = new WaitList();
    private volatile boolean isClosed;
    private volatile long closedNs;

    private WatchGate(ServerState server) {
        this.server = server;
    }

    public static WatchGate of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns a client's watched keys for it to add to, or null after postponing its first WATCH. */
    public @Nullable WatchedKeys enter(Client client) {
        boolean isFirst = WatchedKeys.of(client) == null;
        WatchedKeys watched = WatchedKeys.open(server, client); // first, so that close() sees it or this sees close()
        if (isFirst && isClosed && !waiting.await(client, this::isOpen, CLOSED_MS, server::nanoTime)) {
            WatchedKeys.forget(client);
            return null;
        }
        return watched;
    }

    private boolean isOpen() {
        return !isClosed || server.nanoTime() - closedNs > TimeUnit.MILLISECONDS.toNanos(CLOSED_MS);
    }

    /** Whether a client has just begun to watch keys, and its EXEC could still succeed. Any thread. */
    public boolean awaits(Client client) {
        return WatchedKeys.areOpenSince(client, server.nanoTime() - GRACE_NS);
    }

    /** Postpones new watches until {@link #reopen}. Returns false if it must be called again after a pause. */
    public synchronized boolean close() {
        if (!isClosed) {
            closedNs = server.nanoTime();
            isClosed = true;
        }
        return server.nanoTime() - closedNs >= GRACE_NS
                || server.clients().all().stream().noneMatch(this::awaits);
    }

    public synchronized void reopen() {
        isClosed = false;
        waiting.release();
    }
}
