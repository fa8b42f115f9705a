package dev.torc.commands.feature.formats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;

/** The lowest format level among the nodes of this server's cluster. Thread-safe. */
public final class OlderServers {
    private static final StateKey<ServerState, OlderServers> KEY = new StateKey<>(OlderServers::new);

    private final ServerState server;
    private volatile FormatLimit limit = FormatLimit.NONE;

    private OlderServers(ServerState server) {
        this.server = server;
    }

    public static OlderServers of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the lowest level that any node is known to have. One volatile read. */
    public FormatLimit limit() {
        return limit;
    }

    public void limit(FormatLimit lowest) {
        limit = lowest;
        server.featureSwitched();
    }
}
