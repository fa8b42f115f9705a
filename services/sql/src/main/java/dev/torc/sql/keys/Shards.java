package dev.torc.sql.keys;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connections to one node of each shard. A server without a cluster, or a proxy, is one shard. For one thread. */
public final class Shards implements AutoCloseable {
    private static final int ANSWER_MS = 10_000;
    private static final long REPLY_BYTES_MAX = 32 << 20;

    private final Cluster cluster;
    private final ClusterClient client;
    private final boolean prefersReplicas;

    /**
     * Opens no connection yet.
     *
     * @param prefersReplicas whether a cluster's shards are read at a replica, if one answers
     * @param database null for that of the cluster's address
     */
    public Shards(Cluster cluster, boolean prefersReplicas, @Nullable Integer database) {
        this.cluster = cluster;
        this.client = new ClusterClient(cluster, Duration.ZERO, this::connect);
        this.prefersReplicas = prefersReplicas;
        if (database != null) {
            client.select(database);
        }
    }

    /** Asks for the primary of each slot. */
    public SlotMap owners() throws IOException {
        return cluster.now();
    }

    int database() {
        return client.database();
    }

    /** Runs a command at the shard of a primary. Throws if the reply is an error. */
    RespValue call(Node primary, byte[]... words) throws IOException {
        return client.callAt(primary, words);
    }

    /** Runs commands in one pipeline at the shard of a primary. Throws if any reply is an error. */
    List<RespValue> run(Node primary, List<byte[][]> commands) throws IOException {
        return client.at(primary, node -> node.askAll(commands));
    }

    private NodeClient connect(Node primary) throws IOException {
        for (Node replica : prefersReplicas ? cluster.map().replicas(primary) : List.<Node>of()) {
            try {
                return open(replica, true);
            } catch (IOException _) {
                // The next replica or the primary has the same keys.
            }
        }
        return open(primary, false);
    }

    private NodeClient open(Node node, boolean isReplica) throws IOException {
        NodeClient opened = cluster.access().connect(node, ANSWER_MS, REPLY_BYTES_MAX);
        try {
            // A query must not save keys from eviction. Servers that refuse NO-TOUCH are read all the same.
            opened.attempt("CLIENT", "NO-TOUCH", "ON");
            if (isReplica) {
                opened.call("READONLY");
                opened.attempt("CLIENT", "CAPA", "stale-reads"); // or else local-reads would redirect some
            }
            return opened;
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
