package dev.torc.load;

import dev.torc.load.wire.ClusterSlots;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One simulated client: a connection to the server, or one to each primary of a cluster. */
final class LoadClient implements AutoCloseable {
    private final LoadConnection[] connections;
    private final @Nullable ClusterSlots slots;

    /** Number of requests of the current batch that are not written yet. Used by the load loop. */
    int unwritten;

    /**
     * @param connections one for each of the slots' primaries, in their order; a single one without a cluster
     * @param slots null without a cluster
     */
    LoadClient(List<LoadConnection> connections, @Nullable ClusterSlots slots) {
        this.connections = connections.toArray(LoadConnection[]::new);
        this.slots = slots;
        connections.forEach(connection -> connection.client = this);
    }

    @Nullable ClusterSlots slots() {
        return slots;
    }

    /** Returns the connection for a key of this slot. */
    LoadConnection to(int slot) {
        return connections[slots == null ? 0 : slots.bySlot()[slot]];
    }

    int inFlight() {
        int sum = 0;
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
