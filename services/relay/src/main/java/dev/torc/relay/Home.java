package dev.torc.relay;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.FormatQuestion;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;

/** The region's own cluster. */
record Home(Cluster cluster) {
    /** A position that no journal has. The reply to it tells where the journal ends. */
    static final String NOWHERE = "0-0-0";

    private static final int ANSWER_MS = 30_000;

    ClusterClient calls(long patienceMs) {
        return new ClusterClient(cluster, Duration.ofMillis(patienceMs), this::connect);
    }

    NodeClient connect(Node node) throws IOException {
        return cluster.access().link(node, ANSWER_MS);
    }

    /** @throws IOException if the cluster is not reached, is older than 1.2.0, or is in another region */
    void checkRegion(String region) throws IOException {
        try (NodeClient client = connect(cluster.now().primaries().getFirst())) {
            FormatQuestion.requireSupported(client.attempt("TORC", "ASK", "formats"), client.address());
            RespValue found = client.call("REGION", "INFO").get("region");
            String name = found == null ? "" : found.text();
            if (!name.equals(region)) {
                throw new IOException("the nodes of " + client.address() + " are in region '" + name + "' (expected: '"
                        + region + "'; see their settings region and regions)");
            }
        }
    }
}
