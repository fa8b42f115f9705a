package dev.torc.proxy.topology;

import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.transport.ClientSockets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a node for the users of a cluster: whenever somebody needs to know, and every second while there are clients of
 * such users. All who wait share one question.
 */
public final class AskedUsers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AskedUsers.class);

    private static final long REGULAR_MS = 1_000;

    /** Shortest pause between two questions, however many clients try to log in. */
    private static final long PAUSE_MS = 5;

    /** Most nodes to try for one question. */
    private static final int TRIED_MAX = 3;

    private record Open(NodeAddress node, NodeLogin login, RespClient client) {}

    private final Supplier<Placement> placement;
    private final BooleanSupplier inUse;
    private final Consumer<List<String>> listener;
    private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();
    private final Thread thread;
    private volatile NodeLogin login;
    private @Nullable Open open;
    private String lastProblem = "";

    /**
     * @param inUse whether changes are of interest although nobody asks
     * @param listener gets the lines of ACL LIST, on one thread; an empty list if the nodes do not tell them
     */
    public AskedUsers(
            NodeLogin login, Supplier<Placement> placement, BooleanSupplier inUse, Consumer<List<String>> listener) {
        this.login = login;
        this.placement = placement;
        this.inUse = inUse;
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("users").start(this::run);
    }

    public NodeLogin login() {
        return login;
    }

    public void login(NodeLogin now) {
        login = now;
    }

    /** Asks a node. Runs {@code then} on another thread, once it has answered or no node can be asked. */
    public void ask(Runnable then) {
        waiting.add(then);
    }

    private void run() {
        try {
            while (!Thread.interrupted()) {
                List<Runnable> asking = new ArrayList<>();
                Runnable first = waiting.poll(REGULAR_MS, TimeUnit.MILLISECONDS);
                if (first != null) {
                    asking.add(first);
                    waiting.drainTo(asking);
                }
                if (first != null || inUse.getAsBoolean()) {
                    List<String> lines = lines();
                    if (lines != null) {
                        listener.accept(lines);
                    }
                }
                asking.forEach(Runnable::run);
                Thread.sleep(PAUSE_MS);
            }
        } catch (InterruptedException e) {
            LOG.debug("The users are not followed any more");
        } finally {
            disconnect();
        }
    }

    /** Returns null if no node answers. */
    private @Nullable List<String> lines() {
        Placement now = placement.get();
        if (!now.hasUsers()) {
            return List.of();
        }
        String problem = "";
        List<NodeAddress> primaries =
                new ArrayList<>(now.shards().stream().map(Shard::primary).toList());
        if (open != null && primaries.remove(open.node)) {
            primaries.addFirst(open.node); // it has answered last
        }
        for (NodeAddress node : primaries.subList(0, Math.min(primaries.size(), TRIED_MAX))) {
            try {
                List<String> lines = new ArrayList<>();
                for (RespValue line : list(node).items()) {
                    byte[] bytes = line.bytes();
                    lines.add(bytes == null ? "" : new String(bytes, StandardCharsets.ISO_8859_1));
                }
                lastProblem = "";
                return Collections.unmodifiableList(lines);
            } catch (ErrorReplyException e) {
                if (e.kind().isTemporary()) {
                    problem = node + ": " + e.text(); // it cannot tell now, which deletes no user
                    disconnect();
                    continue;
                }
                tell("Users of the nodes cannot log in at the proxy, as " + node
                        + " does not allow its user to list and act as them: " + e.text());
                disconnect();
                return List.of();
            } catch (IOException e) {
                problem = node + ": " + e.getMessage();
                disconnect();
            }
        }
        tell("Cannot get the users from any node: " + problem);
        return null;
    }

    private RespValue list(NodeAddress node) throws IOException {
        boolean isReused = open != null;
        try {
            return connect(node).call("ACL", "LIST");
        } catch (IOException e) {
            if (!isReused || !ClientSockets.isClosedByPeer(e)) {
                throw e;
            }
            disconnect(); // the node may have closed it long ago, and outdated users would admit a revoked password
            return list(node);
        }
    }

    private void tell(String problem) {
        if (!problem.equals(lastProblem)) {
            lastProblem = problem;
            LOG.warn(problem);
        }
    }

    private RespClient connect(NodeAddress node) throws IOException {
        NodeLogin as = login;
        Open known = open;
        if (known != null && known.node.equals(node) && known.login.equals(as)) {
            return known.client;
        }
        disconnect();
        RespClient client = as.connect(node, true);
        open = new Open(node, as, client);
        return client;
    }

    private void disconnect() {
        if (open != null) {
            open.client.close();
            open = null;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
