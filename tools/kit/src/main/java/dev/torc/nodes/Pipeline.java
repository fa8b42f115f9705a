package dev.torc.nodes;

import dev.torc.protocol.client.Redirect;
import dev.torc.protocol.client.RespValue;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Commands on their way to their primaries. Each run sends those that have no reply yet, to all nodes at once. */
final class Pipeline implements Cluster.Attempt<Boolean> {
    /** Most commands that a node gets before their replies are read. */
    private static final int WINDOW = 1_000;

    /** A node stops reading while its replies are not read, so a window must fit into the sockets' buffers. */
    private static final int WINDOW_BYTES = 256 << 10;

    private static final byte[][] ASKING = NodeClient.words("ASKING");

    private final ClusterClient client;
    private final List<ClusterClient.Request> requests;
    private final ClusterClient.Replies replies;
    private final BitSet answered = new BitSet();

    /** The nodes that Redis has named by ASK, by the index of the command. Each counts for one try. */
    private final Map<Integer, Node> redirects = new HashMap<>();

    private @Nullable IOException problem;

    /** Commands that a node has got. */
    private record Window(Node node, NodeClient connection, List<Integer> indexes) {}

    Pipeline(ClusterClient client, List<ClusterClient.Request> requests, ClusterClient.Replies replies) {
        this.client = client;
        this.requests = requests;
        this.replies = replies;
    }

    /** @throws IOException the last reason why a command is left */
    @Override
    public Boolean run(SlotMap map) throws IOException {
        Map<Node, Queue<Integer>> waiting = new LinkedHashMap<>();
        for (int i = answered.nextClearBit(0); i < requests.size(); i = answered.nextClearBit(i + 1)) {
            Node node = redirects.getOrDefault(i, requests.get(i).primary(map, client.database()));
            waiting.computeIfAbsent(node, _ -> new ArrayDeque<>()).add(i);
        }
        problem = null;
        try {
            while (!waiting.isEmpty()) {
                exchange(waiting);
                waiting.values().removeIf(Queue::isEmpty);
            }
        } catch (RuntimeException e) {
            client.close(); // the connections have more replies, which nobody will read
            throw e;
        }
        if (problem != null) {
            throw problem;
        }
        return true;
    }

    /** Sends a window to each node, and then reads all replies. A node that fails gets no more in this run. */
    private void exchange(Map<Node, Queue<Integer>> waiting) {
        List<Window> windows = new ArrayList<>();
        waiting.forEach((node, indexes) -> {
            try {
                windows.add(send(node, indexes));
            } catch (IOException e) {
                fail(node, e);
                indexes.clear();
            }
        });
        for (Window window : windows) {
            try {
                receive(window);
            } catch (IOException e) {
                fail(window.node, e);
                waiting.remove(window.node);
            }
        }
    }

    private void fail(Node node, IOException why) {
        client.drop(node);
        redirects.values().removeIf(node::equals);
        problem = why;
    }

    private Window send(Node node, Queue<Integer> waiting) throws IOException {
        Window window = new Window(node, client.connection(node), new ArrayList<>());
        long bytes = 0;
        while (!waiting.isEmpty() && window.indexes.size() < WINDOW && bytes < WINDOW_BYTES) {
            int index = waiting.remove();
            if (redirects.containsKey(index)) {
                window.connection.send(ASKING);
            }
            byte[][] words = requests.get(index).words();
            window.connection.send(words);
            window.indexes.add(index);
            for (byte[] word : words) {
                bytes += word.length;
            }
        }
        window.connection.flush();
        return window;
    }

    private void receive(Window window) throws IOException {
        for (int index : window.indexes) {
            if (redirects.remove(index) != null) {
                window.connection.receive();
            }
            RespValue reply = window.connection.receive();
            if (reply.isError() && ErrorKind.of(reply.text()).isTemporary()) {
                problem = new RefusedException(window.connection.address(), reply.text());
                redirect(index, reply.text(), window.node);
                continue;
            }
            answered.set(index);
            try {
                replies.take(index, reply);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void redirect(int index, String error, Node from) throws IOException {
        if (Redirect.parse(error) instanceof Redirect to && to.isAsk()) {
            redirects.put(index, client.cluster().access().node(to.hostOr(from.host()), to.port()));
        }
    }
}
