package dev.torc.commands.feature.blocking;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.hashing.SlotSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets clients get from WATCH to EXEC before slots leave this node. Thread-safe.
 *
 * <p>A watch cannot follow its key, so EXEC would reply as if the key had changed. Applications that watch a key in
 * order to create it take that to mean that it exists, and do not retry. A migration therefore postpones new watches,
 * and waits for the open ones: briefly for all, and much longer for those on its own slots. Its source opens the gate
 * between attempts, so a slow client delays the migration rather than other clients.
 */
public final class WatchGate {
    /** How long after its first WATCH a client is waited for if it would lose its watch. */
    public static final long GRACE_NS = TimeUnit.SECONDS.toNanos(10);

    /** How long any other client is waited for, because it may still watch a migrating key. */
    private static final long BRIEF_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** After this time, a migration no longer waits for slow watches that keep overlapping. */
    private static final long DELAY_MAX_NS = TimeUnit.SECONDS.toNanos(30);

    /** The gate opens by itself after this time, because a stuck migration must not hold up other slots. */
    private static final long CLOSED_MS = 2_000;

    private static final StateKey<ServerState, WatchGate> KEY = new StateKey<>(WatchGate::new);

    private final ServerState server;
    private final WaitList waiting = new WaitList();
    private volatile boolean isClosed;
    private volatile long closedNs;

    /** The migration that has closed the gate last, and when it first did. */
    private String move = "";

    private long delayedSinceNs;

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

    /** Whether a client has recently begun to watch keys, and its EXEC could still succeed. Any thread. */
    public boolean awaits(Client client) {
        return WatchedKeys.openSince(client, server.nanoTime() - GRACE_NS) != null;
    }

    /** Postpones new watches until {@link #reopen}. Returns false if it must be called again after a pause. */
    public synchronized boolean close(String move, SlotSet slots) {
        long nowNs = server.nanoTime();
        if (!isClosed) {
            closedNs = nowNs;
            isClosed = true;
        }
        if (!move.equals(this.move)) {
            this.move = move;
            delayedSinceNs = nowNs;
        }
        boolean isPatient = nowNs - delayedSinceNs < DELAY_MAX_NS;
        for (Client client : server.clients().all()) {
            if (WatchedKeys.openSince(client, nowNs - BRIEF_NS) != null
                    || isPatient && wouldLoseWatch(client, slots, nowNs)) {
                return false;
            }
        }
        return true;
    }

    /** A hosted session ends with the first slots that leave, whichever keys it watches. */
    private static boolean wouldLoseWatch(Client client, SlotSet slots, long nowNs) {
        return WatchedKeys.openSince(client, nowNs - GRACE_NS) instanceof WatchedKeys watched
                && (client.hosted() != null || watched.mayBeIn(slots));
    }

    public synchronized void reopen() {
        isClosed = false;
        waiting.release();
    }
}
