package dev.torc.sync;

import dev.torc.copy.Copier;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the names of the keys that change at a target, whoever writes them. CLIENT TRACKING tells them. */
final class ChangedKeys implements AutoCloseable {
    private static final long KEYS_MAX =
            Math.min(1_000_000, Runtime.getRuntime().maxMemory() / 1_000);

    /** Redis sends no message about the changes of these commands. */
    private static final List<String> SILENT = List.of("cmdstat_swapdb", "cmdstat_xreadgroup", "cmdstat_xautoclaim");

    private final ClusterClient target;

    /** Null while any key may have changed. */
    private @Nullable Set<String> names;

    /** The statistics of {@link #SILENT} at each primary. */
    private List<List<String>> silent = List.of();

    private boolean areTold = true;

    ChangedKeys(Cluster cluster) {
        target = new ClusterClient(cluster, Copier.PATIENCE, this::connect);
    }

    private NodeClient connect(Node primary) throws IOException {
        names = null;
        NodeClient client = target.cluster().access().connect(primary);
        client.onPush(this::hear);
        try {
            client.call("HELLO", "3");
            client.call("CLIENT", "TRACKING", "ON", "BCAST");
        } catch (RefusedException e) {
            areTold = false;
        }
        return client;
    }

    private void hear(RespValue push) {
        try {
            RespValue keys = push.item(1); // null after a flush or an invalidated tag
            if (names == null || keys.isNull() || names.size() > KEYS_MAX) {
                names = null;
                return;
            }
            for (RespValue key : keys.items()) {
                names.add(new String(Objects.requireNonNull(key.bytes()), StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            names = null;
        }
    }

    /** Returns false if the target refuses CLIENT TRACKING. */
    boolean areTold() {
        return areTold;
    }

    /**
     * Reads the target's messages about all writes so far. That takes two questions: Redis sends a turn's messages
     * after its replies.
     */
    void listen() throws IOException {
        List<List<String>> before = silent;
        silent = target.atAll(node ->
                SILENT.stream().map(node.info("server", "commandstats")::text).toList());
        names = areTold && silent.equals(before) ? names : null;
    }

    /** Returns the names since the last call, or null if any key may have changed. The first call returns null. */
    @Nullable Set<String> take() throws IOException {
        listen();
        Set<String> taken = names;
        names = new HashSet<>();
        return taken;
    }

    @Override
    public void close() {
        target.close();
    }
}
