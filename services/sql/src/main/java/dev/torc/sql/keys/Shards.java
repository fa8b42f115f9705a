package dev.torc.sql.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Connections to one node of each shard. A server without a cluster, or a proxy, is one shard. For one thread. */
public final class Shards implements AutoCloseable {
    private static final int ANSWER_MS = 10_000;
    private static final long REPLY_BYTES_MAX = 32 << 20;

    private final NodeAccess access;
    private final List<AskedOwners> seeds;
    private final boolean prefersReplicas;
    private final int database;
    private final Map<Node, NodeClient> clients = new HashMap<>();
    private boolean isCluster;

    /**
     * Opens no connection yet.
     *
     * @param prefersReplicas whether a cluster's shards are read at a replica, if one answers
     * @throws IllegalArgumentException if an address is not {@code HOST:PORT}
     */
    public Shards(NodeAccess access, List<String> addresses, boolean prefersReplicas, int database) {
        this.access = access;
        this.seeds = addresses.stream()
                .map(address -> AskedOwners.at(access, address))
                .toList();
        this.prefersReplicas = prefersReplicas;
        this.database = database;
    }

    /** Asks for the primary of each slot. The list's index is the slot. */
    public List<Node> owners() throws IOException {
        IOException problem = new IOException("no node is known");
        for (AskedOwners seed : seeds) {
            try {
                List<Node> owners = IntStream.range(0, Slots.COUNT)
                        .mapToObj(seed.now()::primary)
                        .toList();
                isCluster = seed.isCluster();
                if (!isCluster) {
                    requireNoCluster(owners.getFirst());
                }
                return owners;
            } catch (IOException e) {
                problem = e;
            }
        }
        throw problem;
    }

    /** A user who may not run CLUSTER SLOTS must not get one shard's keys as if they were all. */
    private void requireNoCluster(Node node) throws IOException {
        try (NodeClient client = access.connect(node, ANSWER_MS)) {
            client.send(command("HELLO", 2));
            RespValue hello = client.receive();
            if (hello.isError() && hello.text().startsWith("NOAUTH")) {
                throw new IOException(client.address() + ": NOAUTH the server wants a password");
            }
            RespValue mode = hello.isError() ? null : hello.get("mode");
            if (mode != null && mode.text().equals("cluster")) {
                client.call("CLUSTER", "SLOTS");
            }
        }
    }

    static byte[][] command(Object... words) {
        return Arrays.stream(words)
                .map(word ->
                        word instanceof byte[] bytes ? bytes : word.toString().getBytes(UTF_8))
                .toArray(byte[][]::new);
    }

    /** Runs commands in one pipeline at the shard of a primary. Throws if any reply is an error. */
    List<RespValue> run(Node primary, List<byte[][]> commands) throws IOException {
        NodeClient known = clients.remove(primary);
        NodeClient client = known != null ? known : connect(primary);
        List<RespValue> replies = new ArrayList<>(commands.size());
        try {
            for (byte[][] command : commands) {
                client.send(command);
            }
            while (replies.size() < commands.size()) {
                replies.add(client.answer());
            }
        } catch (IOException e) {
            client.close(); // unread replies would be taken for those of later commands
            throw e;
        }
        clients.put(primary, client);
        return replies;
    }

    private NodeClient connect(Node primary) throws IOException {
        if (prefersReplicas && isCluster) {
            for (Node replica : replicasOf(primary)) {
                try {
                    return open(replica, true);
                } catch (IOException _) {
                    // The next replica or the primary has the same keys.
                }
            }
        }
        return open(primary, false);
    }

    private List<Node> replicasOf(Node primary) throws IOException {
        try (NodeClient client = access.connect(primary, ANSWER_MS)) {
            for (RespValue range : client.call("CLUSTER", "SLOTS").items()) {
                List<Node> nodes = new ArrayList<>();
                for (RespValue node : range.items().subList(2, range.items().size())) {
                    String host = node.item(0).isNull() ? "" : node.item(0).text();
                    nodes.addAll(new AskedOwners(access, host.isEmpty() ? primary.host() : host, (int)
                                    node.item(1).integer())
                            .primaries());
                }
                if (nodes.removeFirst().equals(primary)) {
                    return nodes;
                }
            }
            return List.of();
        }
    }

    private NodeClient open(Node node, boolean isReplica) throws IOException {
        NodeClient client = access.connect(node, ANSWER_MS, REPLY_BYTES_MAX);
        try {
            // A query must not save keys from eviction. Servers that refuse NO-TOUCH are read all the same.
            client.send(command("CLIENT", "NO-TOUCH", "ON"));
            client.receive();
            if (isReplica) {
                client.call("READONLY");
            }
            if (database != 0) {
                client.select(database);
            }
            return client;
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        for (NodeClient client : clients.values()) {
            client.close();
        }
        clients.clear();
    }
}
