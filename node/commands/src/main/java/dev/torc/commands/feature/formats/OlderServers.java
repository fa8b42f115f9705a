package dev.torc.commands.feature.formats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.FormatLevel;

/** The format levels of this server's replicas and of its cluster's nodes. Thread-safe. */
public final class OlderServers {
    private static final StateKey<ServerState, OlderServers> KEY = new StateKey<>(OlderServers::new);

    private final ServerState server;
    private FormatLimit replicas = FormatLimit.NONE;
    private FormatLimit nodes = FormatLimit.NONE;
    private volatile FormatLimit limit = FormatLimit.NONE;
    private volatile int levelOfAllNodes;

    private OlderServers(ServerState server) {
        this.server = server;
    }

    public static OlderServers of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the lowest level that any replica or node is known to have. One volatile read. */
    public FormatLimit limit() {
        return limit;
    }

    /** Returns the lowest level that any replica of this server is known to have. */
    public synchronized FormatLimit limitOfReplicas() {
        return replicas;
    }

    /**
     * Returns the {@link FormatLevel} that the managers know every node of the cluster to have. It is 0 outside of a
     * cluster, under older managers, and while a new node has not told its level.
     */
    public int levelOfAllNodes() {
        return levelOfAllNodes;
    }

    public synchronized void replicas(FormatLimit lowest) {
        replicas = lowest;
        combine();
    }

    public synchronized void nodes(FormatLimit lowest, int levelOfAll) {
        nodes = lowest;
        combine();
        levelOfAllNodes = levelOfAll;
    }

    private void combine() {
        limit = replicas.lower(nodes);
        server.featureSwitched();
        server.keyspace().formatLimit(limit.level());
        server.keyspace().notes().mustFitOlderServers(limit.level() < FormatLevel.ROOM_FOR_NOTES);
    }
}
