package dev.torc.sync;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes a source's primary refuse all writes, including those that CLIENT PAUSE holds, by requiring more replicas than
 * it has. Unlike REPLICAOF, that also works in a cluster and under Sentinel, and the source keeps serving reads.
 */
final class WriteFence {
    private static final String REPLICAS = "min-replicas-to-write";
    private static final String LAG = "min-replicas-max-lag";
    private static final String UNREACHABLE = "1000000";

    private final NodeAccess access;
    private final Node primary;

    /** The values that {@link #raise} has replaced. */
    private final Map<String, String> before = new LinkedHashMap<>();

    WriteFence(NodeAccess access, Node primary) {
        this.access = access;
        this.primary = primary;
    }

    /** Fails, without changing anything, if the fence could not be raised. */
    void requirePossible() throws IOException {
        try (NodeClient client = access.connect(primary)) {
            client.call("CONFIG", "SET", REPLICAS, get(client, REPLICAS));
        } catch (RefusedException e) {
            if (e.isForTheMoment()) {
                throw e;
            }
            throw new IOException(
                    "no switch: the paused writes would succeed at the source, where nothing copies them, because it"
                            + " refuses CONFIG GET or CONFIG SET " + REPLICAS + " (" + e.error()
                            + "). Allow both, or stop"
                            + " the source's writers yourself and add --no-fence",
                    e);
        }
    }

    void raise() throws IOException {
        try (NodeClient client = access.connect(primary)) {
            if (get(client, LAG).equals("0")) { // 0 turns the requirement off
                before.put(LAG, "0");
                client.call("CONFIG", "SET", LAG, "10");
            }
            before.put(REPLICAS, get(client, REPLICAS));
            client.call("CONFIG", "SET", REPLICAS, UNREACHABLE);
        }
    }

    void lift() throws IOException {
        try (NodeClient client = access.connect(primary)) {
            for (Map.Entry<String, String> setting : before.entrySet()) {
                client.call("CONFIG", "SET", setting.getKey(), setting.getValue());
            }
        }
    }

    /** Returns the command with which an operator lifts the fence. */
    String liftCommand() {
        String replicas = before.getOrDefault(REPLICAS, "0");
        return "CONFIG SET " + REPLICAS + " " + (replicas.equals(UNREACHABLE) ? "0" : replicas);
    }

    private static String get(NodeClient client, String name) throws IOException {
        List<RespValue> pair = client.call("CONFIG", "GET", name).items();
        if (pair.size() != 2) {
            throw new RefusedException(client.address(), "it has no setting " + name);
        }
        return pair.getLast().text();
    }
}
