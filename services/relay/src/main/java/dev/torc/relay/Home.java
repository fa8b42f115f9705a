package dev.torc.relay;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.Owners;
import dev.torc.nodes.SlotCalls;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The region's own cluster.
 *
 * @param addresses of some of its nodes: any of them is asked for the others
 */
record Home(NodeAccess access, List<String> addresses) {
    /** A position that no journal has. The reply to it tells where the journal ends. */
    static final String NOWHERE = "0-0-0";

    private static final int ANSWER_MS = 30_000;

    /** Asks the cluster who has which slots. For one thread. */
    final class Directory implements Owners {
        private final List<AskedOwners> asked = addresses.stream()
                .map(address -> AskedOwners.at(access, address))
                .toList();
        private List<Node> primaries = List.of();

        @Override
        public Table now() throws IOException {
            IOException problem = new IOException("no address is given");
            for (AskedOwners owners : asked) {
                try {
                    Table table = owners.now();
                    primaries = owners.primaries();
                    return table;
                } catch (IOException e) {
                    problem = e;
                }
            }
            throw problem;
        }

        /** Returns the primaries that had slots when the cluster was asked last. */
        List<Node> primaries() {
            return primaries;
        }
    }

    Directory directory() {
        return new Directory();
    }

    SlotCalls calls(long patienceMs) {
        return new SlotCalls(access, new Directory(), patienceMs);
    }

    NodeClient connect(Node node) throws IOException {
        return access.connect(node, ANSWER_MS);
    }

    /** @throws IOException if the cluster is not reached, or is in another region */
    void checkRegion(String region) throws IOException {
        Directory directory = new Directory();
        directory.now();
        try (NodeClient client = connect(directory.primaries().getFirst())) {
            RespValue found = client.call("REGION", "INFO").get("region");
            String name = found == null ? "" : found.text();
            if (!name.equals(region)) {
                throw new IOException("the nodes of " + client.address() + " are in region '" + name + "' (expected: '"
                        + region + "'; see their settings region and regions)");
            }
        }
    }

    /** Returns the primary of each shard, by the shard's name. */
    Map<String, Node> shards() throws IOException {
        Directory directory = new Directory();
        directory.now();
        Map<String, Node> shards = new LinkedHashMap<>();
        for (Node primary : directory.primaries()) {
            try (NodeClient client = connect(primary)) {
                shards.put(client.call("TORC", "CHANGES", NOWHERE, "1").item(0).text(), primary);
            }
        }
        return shards;
    }
}
