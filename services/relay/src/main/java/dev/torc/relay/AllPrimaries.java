package dev.torc.relay;

import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sends commands that concern no single key to all primaries of the own cluster. For one thread. */
final class AllPrimaries implements AutoCloseable {
    private static final long KNOWN_NS = 1_000_000_000;

    private final Home home;
    private final Home.Directory directory;
    private final Map<Node, NodeClient> clients = new HashMap<>();

    /** When the primaries were asked for; 0: they have to be. */
    private long askedNs;

    AllPrimaries(Home home) {
        this.home = home;
        this.directory = home.directory();
    }

    /** Runs a command on any node, which has all shards run it. */
    void callOne(String... words) throws IOException {
        refresh();
        run(directory.primaries().getFirst(), words);
    }

    /**
     * Runs a command on all primaries.
     *
     * @return their replies
     * @throws IOException if one of them has not run it
     */
    List<RespValue> call(String... words) throws IOException {
        refresh();
        List<Node> primaries = directory.primaries();
        forgetAllBut(primaries);
        List<RespValue> replies = new ArrayList<>();
        for (Node primary : primaries) {
            replies.add(run(primary, words));
        }
        return replies;
    }

    /** Asks who the primaries are, once a second and after a failure. */
    private void refresh() throws IOException {
        if (askedNs == 0 || System.nanoTime() - askedNs > KNOWN_NS) {
            directory.now();
            askedNs = System.nanoTime();
        }
    }

    private RespValue run(Node node, String... words) throws IOException {
        try {
            NodeClient client = clients.get(node);
            if (client == null) {
                client = home.connect(node);
                clients.put(node, client);
            }
            return client.call(words);
        } catch (IOException e) {
            askedNs = 0;
            if (e instanceof RefusedException) {
                throw e;
            }
            NodeClient broken = clients.remove(node);
            if (broken != null) {
                broken.close();
            }
            throw e;
        }
    }

    private void forgetAllBut(List<Node> primaries) throws IOException {
        for (Node node : List.copyOf(clients.keySet())) {
            if (!primaries.contains(node)) {
                NodeClient old = clients.remove(node);
                if (old != null) {
                    old.close();
                }
            }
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
