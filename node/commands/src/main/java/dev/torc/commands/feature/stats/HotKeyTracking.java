package dev.torc.commands.feature.stats;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The session of HOTKEYS. While none is active, a command pays one read of {@link #isOn}. Thread-safe. */
public final class HotKeyTracking {
    private static final StateKey<ServerState, HotKeyTracking> KEY = new StateKey<>(HotKeyTracking::new);

    private final ServerState server;
    private volatile @Nullable HotKeySession session;
    private volatile boolean on;

    private HotKeyTracking(ServerState server) {
        this.server = server;
    }

    public static HotKeyTracking of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Whether each command must be timed and added. */
    public boolean isOn() {
        return on;
    }

    /**
     * Adds a command that has run. A script counts as a whole, and a transaction by its commands.
     *
     * @param replyMark the output's mark before the reply
     */
    public void add(KeySampler loop, Call call, long ns, long replyMark) {
        HotKeySession current = session;
        if (current == null || !current.isActive(call.nowMs())) {
            isActive(call.nowMs());
        } else if (!call.inScript() && !call.spec().runsQueued()) {
            current.add(loop, call, ns, replyMark);
        }
    }

    /** Whether a session is active. One whose duration is over ends here. */
    private synchronized boolean isActive(long nowMs) {
        HotKeySession current = session;
        on = current != null && current.isActive(nowMs);
        return on;
    }

    /** Returns the session that is active or has results, or null. */
    public @Nullable HotKeySession session() {
        return session;
    }

    /** Begins a session. Returns false if one is active. */
    public synchronized boolean start(HotKeySession.Options options, long nowMs) {
        if (isActive(nowMs)) {
            return false;
        }
        session = new HotKeySession(server.process(), options, nowMs);
        on = true;
        return true;
    }

    /** Ends the active session and keeps its results. Returns false if none is active. */
    public synchronized boolean stop(long nowMs) {
        if (!isActive(nowMs)) {
            return false;
        }
        Objects.requireNonNull(session).stop(nowMs);
        on = false;
        return true;
    }

    /** Forgets the results. Returns false if a session is active. */
    public synchronized boolean reset(long nowMs) {
        if (isActive(nowMs)) {
            return false;
        }
        session = null;
        return true;
    }
}
