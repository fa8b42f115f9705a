package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The own region's cluster behind real connections. For one thread. */
final class ConnectedNodes implements Nodes, AutoCloseable {
    /** How long a map of slots is used. No error tells of a new shard, so the nodes are asked again. */
    private static final long KNOWN_NS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterClient client;
    private long askedNs = System.nanoTime();

    /** @param patienceMs for how long {@link #call} sends a command again */
    ConnectedNodes(Home home, long patienceMs) {
        this.client = home.calls(patienceMs);
    }

    @Override
    public SlotMap slots() throws IOException {
        if (System.nanoTime() - askedNs > KNOWN_NS) {
            client.cluster().forget();
            askedNs = System.nanoTime();
        }
        return client.cluster().map();
    }

    @Override
    public void call(List<ClusterClient.Request> requests, ClusterClient.Replies replies) throws IOException {
        client.call(requests, replies);
    }

    @Override
    public RespValue callAt(Node node, Object... words) throws IOException {
        try {
            return client.at(node, connection -> connection.attempt(words));
        } catch (IOException e) {
            client.cluster().forget(); // the node may have a successor
            throw e;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
