package dev.torc.load;

import dev.torc.load.wire.ClusterSlots;
import dev.torc.load.wire.Endpoint;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** One simulated client: a connection to the server, or one to each primary of a cluster. */
final class LoadClient implements AutoCloseable {
    /** Opens a connection. */
    interface Connector {
        LoadConnection connect(Endpoint server) throws IOException;
    }

    /**
     * A request that has got MOVED.
     *
     * @param timeNanos when it was first sent or due, so that its latency includes the redirects
     */
    record Redirected(int request, long firstKey, long timeNanos, int slot, int redirects) {}

    private final Connector connector;
    private final @Nullable ClusterSlots slots;

    /** By the numbers of the primaries. */
    private LoadConnection[] connections = {};

    /** Number of requests of the current batch that are not written yet. Used by the load loop. */
    int unwritten;

    /** The requests to send again. They count as in flight, so the pipeline's depth bounds them. */
    final Queue<Redirected> redirected = new ArrayDeque<>(0);

    /** @param slots null without a cluster */
    LoadClient(Connector connector, @Nullable ClusterSlots slots) {
        this.connector = connector;
        this.slots = slots;
    }

    /** Connects to the servers at the end of the list that have no connection yet. */
    void connect(List<Endpoint> servers) throws IOException {
        for (Endpoint server : servers.subList(connections.length, servers.size())) {
            LoadConnection connection = connector.connect(server);
            connection.client = this;
            connections = Arrays.copyOf(connections, connections.length + 1);
            connections[connections.length - 1] = connection;
        }
    }

    @Nullable ClusterSlots slots() {
        return slots;
    }

    LoadConnection first() {
        return connections[0];
    }

    /** Returns the connection for a key of this slot, and opens it if the slot has moved to a new primary. */
    LoadConnection to(int slot) throws IOException {
        ClusterSlots cluster = Objects.requireNonNull(slots);
        int primary = cluster.primaryOf(slot);
        if (primary >= connections.length) {
            connect(cluster.primaries());
        }
        return connections[primary];
    }

    int inFlight() {
        int sum = redirected.size();
        for (LoadConnection connection : connections) {
            sum += connection.inFlight();
        }
        return sum;
    }

    boolean idle() {
        return unwritten == 0 && inFlight() == 0;
    }

    /** Whether a request can be added, whichever connection it needs. */
    boolean hasRoom() {
        for (LoadConnection connection : connections) {
            if (!connection.hasRoom()) {
                return false;
            }
        }
        return true;
    }

    /** Writes what the sockets take. Returns false if some bytes are left; the selector then tells when to go on. */
    boolean flush() throws IOException {
        boolean done = true;
        for (LoadConnection connection : connections) {
            done &= connection.flush();
        }
        return done;
    }

    @Override
    public void close() throws IOException {
        for (LoadConnection connection : connections) {
            connection.close();
        }
    }
}
