package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.List;

/** Sends commands that concern no single key to all primaries of the own cluster. For one thread. */
final class AllPrimaries implements AutoCloseable {
    private static final long KNOWN_NS = 1_000_000_000;

    private final ClusterClient client;
    private long askedNs = System.nanoTime();

    AllPrimaries(Home home) {
        this.client = home.calls(0);
    }

    /** Runs a command on any node, which has all shards run it. */
    void callOne(String... words) throws IOException {
        refresh();
        client.atSlot(0, node -> node.call(words));
    }

    /**
     * Runs a command on all primaries.
     *
     * @return their replies
     * @throws IOException if one of them has not run it
     */
    List<RespValue> call(String... words) throws IOException {
        refresh();
        return client.atAll(node -> node.call(words));
    }

    /** Asks who the primaries are once a second, since no error tells of a new shard. */
    private void refresh() {
        if (System.nanoTime() - askedNs > KNOWN_NS) {
            client.cluster().forget();
            askedNs = System.nanoTime();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
