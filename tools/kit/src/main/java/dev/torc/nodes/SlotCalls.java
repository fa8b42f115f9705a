package dev.torc.nodes;

import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to the primaries of their slots, some hundreds before their replies are read. Slots may move and
 * primaries may change meanwhile: what was refused for this reason is sent again, to the next owner. So each command
 * may run more than once, which must do no harm. Only one thread may use it.
 */
public final class SlotCalls implements AutoCloseable {
    /** Commands that a node gets before their replies are read. */
    private static final int WINDOW = 200;

    private static final long PAUSE_MS = 100;
    private static final int ANSWER_MS = 30_000;

    /** A command for the node that serves a slot. */
    public record Request(int slot, byte[]... words) {}

    /** Gets each reply once, in any order. It may be an error. */
    @FunctionalInterface
    public interface Replies {
        void take(int index, RespValue reply) throws IOException;
    }

    private final NodeAccess access;
    private final Owners owners;
    private final long patienceNs;
    private final Map<Node, NodeClient> clients = new HashMap<>();
    private Owners.@Nullable Table table;

    /** @param patienceMs for how long a command is sent again */
    public SlotCalls(NodeAccess access, Owners owners, long patienceMs) {
        this.access = access;
        this.owners = owners;
        this.patienceNs = patienceMs * 1_000_000;
    }

    /**
     * Runs commands.
     *
     * @throws IOException if a node could not be reached for too long; some commands may have run
     */
    public void call(List<Request> requests, Replies replies) throws IOException {
        long startNs = System.nanoTime();
        List<Integer> left = new ArrayList<>(requests.size());
        for (int i = 0; i < requests.size(); i++) {
            left.add(i);
        }
        while (!left.isEmpty()) {
            List<Integer> refused = new ArrayList<>();
            String problem = callOnce(requests, left, replies, refused);
            left = refused;
            if (!left.isEmpty()) {
                table = null;
                if (System.nanoTime() - startNs > patienceNs) {
                    throw new IOException(problem);
                }
                pause();
            }
        }
    }

    /**
     * Sends each command once.
     *
     * @param refused gets those that are to be sent again
     * @return the last reason for that
     */
    private String callOnce(List<Request> requests, List<Integer> indexes, Replies replies, List<Integer> refused)
            throws IOException {
        Map<Node, List<Integer>> byNode = new LinkedHashMap<>();
        try {
            Owners.Table now = table();
            indexes.forEach(
                    index -> byNode.computeIfAbsent(now.primary(requests.get(index).slot), _ -> new ArrayList<>())
                            .add(index));
        } catch (IOException e) {
            refused.addAll(indexes);
            return String.valueOf(e.getMessage());
        }
        String problem = "";
        for (Map.Entry<Node, List<Integer>> entry : byNode.entrySet()) {
            List<Integer> all = entry.getValue();
            for (int from = 0; from < all.size(); from += WINDOW) {
                List<Integer> some = all.subList(from, Math.min(all.size(), from + WINDOW));
                String found = call(entry.getKey(), requests, some, replies, refused);
                problem = found.isEmpty() ? problem : found;
            }
        }
        return problem;
    }

    private String call(
            Node node, List<Request> requests, List<Integer> indexes, Replies replies, List<Integer> refused)
            throws IOException {
        String problem = "";
        int answered = 0;
        try {
            NodeClient client = client(node);
            for (int index : indexes) {
                client.send(requests.get(index).words);
            }
            while (answered < indexes.size()) {
                RespValue reply = client.receive();
                int index = indexes.get(answered++);
                if (reply.isError() && RefusedException.isForTheMoment(reply.text())) {
                    problem = client.address() + ": " + reply.text();
                    refused.add(index);
                } else {
                    take(replies, index, reply);
                }
            }
            return problem;
        } catch (TakerException e) {
            forget(node); // it has more replies, which nobody will read
            throw e.why;
        } catch (IOException e) {
            forget(node);
            refused.addAll(indexes.subList(answered, indexes.size()));
            return String.valueOf(e.getMessage());
        }
    }

    /** Tells a failure of who takes the replies from one of the node. */
    private static final class TakerException extends IOException {
        private static final long serialVersionUID = 1;
        private final IOException why;

        TakerException(IOException why) {
            super(why);
            this.why = why;
        }
    }

    private static void take(Replies replies, int index, RespValue reply) throws TakerException {
        try {
            replies.take(index, reply);
        } catch (IOException e) {
            throw new TakerException(e);
        }
    }

    private Owners.Table table() throws IOException {
        Owners.Table known = table;
        if (known == null) {
            known = owners.now();
            table = known;
        }
        return known;
    }

    private NodeClient client(Node of) throws IOException {
        NodeClient client = clients.get(of);
        if (client == null) {
            client = access.connect(of, ANSWER_MS);
            clients.put(of, client);
        }
        return client;
    }

    private void forget(Node node) throws IOException {
        NodeClient client = clients.remove(node);
        if (client != null) {
            client.close();
        }
    }

    private static void pause() throws IOException {
        try {
            Thread.sleep(PAUSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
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
