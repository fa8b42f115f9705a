package dev.torc.manager;

import dev.torc.coordination.TlsFiles;
import dev.torc.topology.Node;
import dev.torc.topology.Peers;
import dev.torc.topology.Question;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open connection to each node. Only a process that had a connection can tell that the node's process has ended. Not
 * thread-safe.
 */
final class NodeConnections implements Peers, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeConnections.class);
    private static final long IDLE_NANOS = 60_000_000_000L;

    private final NodePasswords passwords;
    private final @Nullable SSLSocketFactory tls;
    private final Executor owner;
    private final Map<String, NodeConnection> connections = new HashMap<>();
    private long tidiedNanos = System.nanoTime();

    /**
     * @param files certificates for TLS, or null if the nodes' ports for TLS are not used
     * @param owner runs the answers
     */
    NodeConnections(NodePasswords passwords, @Nullable TlsFiles files, Executor owner) {
        this.passwords = passwords;
        this.tls = files == null ? null : files.context().getSocketFactory();
        this.owner = owner;
    }

    @Override
    public synchronized void ask(Node node, Question question, Answer answer) {
        connections
                .computeIfAbsent(node.id(), id -> new NodeConnection(passwords, tls, owner))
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
            try (NodeLink link = connect(node)) {
                int level = link.formatLevel();
                owner.execute(() -> answer.accept(level));
            } catch (IOException e) {
                LOG.debug("Node {} does not tell its format level", node.id(), e);
            }
        });
    }

    /**
     * Ends a node's process, and waits until it has ended.
     *
     * @throws IOException if the process does not end
     */
    void shutDown(Node node) throws IOException {
        try (NodeLink link = connect(node)) {
            link.shutDown();
        }
    }

    boolean isCold(Node node) throws IOException {
        try (NodeLink link = connect(node)) {
            return link.isCold();
        }
    }

    private NodeLink connect(Node node) throws IOException {
        boolean encrypted = tls != null && node.tlsPort() != 0;
        InetSocketAddress address = new InetSocketAddress(node.host(), encrypted ? node.tlsPort() : node.port());
        return new NodeLink(address, encrypted ? tls : null, passwords);
    }

    @Override
    public synchronized void close() {
        connections.values().forEach(NodeConnection::close);
        connections.clear();
    }
}
