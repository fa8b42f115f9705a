package dev.torc.manager;

import dev.torc.topology.Node;
import dev.torc.topology.Peers;
import dev.torc.topology.Question;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open connection to each node. Only a process that had a connection can tell that the node's process has ended. Not
 * thread-safe.
 */
final class NodeConnections implements Peers, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeConnections.class);
    private static final long IDLE_NANOS = 60_000_000_000L;

    private final NodeAccess access;
    private final Executor owner;
    private final Map<String, NodeConnection> connections = new HashMap<>();
    private long tidiedNanos = System.nanoTime();

    /** @param owner runs the answers */
    NodeConnections(NodeAccess access, Executor owner) {
        this.access = access;
        this.owner = owner;
    }

    @Override
    public synchronized void ask(Node node, Question question, Answer answer) {
        connections
                .computeIfAbsent(node.id(), id -> new NodeConnection(access, owner))
                .ask(node, question, answer);
        long now = System.nanoTime();
        if (now - tidiedNanos > IDLE_NANOS) {
            tidiedNanos = now;
            connections.values().removeIf(connection -> connection.closeIfIdleSince(now - IDLE_NANOS));
        }
    }

    @Override
    public void askFormatLevel(Node node, IntConsumer answer) {
        Thread.ofVirtual().name("node").start(() -> {
            try (NodeLink link = new NodeLink(node, access)) {
                int level = link.formatLevel();
                owner.execute(() -> answer.accept(level));
            } catch (IOException e) {
                LOG.debug("Node {} does not report its format level", node.id(), e);
            }
        });
    }

    /**
     * Ends a node's process, and waits until it has ended.
     *
     * @throws IOException if the process does not end
     */
    void shutDown(Node node) throws IOException {
        try (NodeLink link = new NodeLink(node, access)) {
            link.shutDown();
        }
    }

    boolean isCold(Node node) throws IOException {
        try (NodeLink link = new NodeLink(node, access)) {
            return link.isCold();
        }
    }

    @Override
    public synchronized void close() {
        connections.values().forEach(NodeConnection::close);
        connections.clear();
    }
}
