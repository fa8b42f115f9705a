package dev.torc.manager;

import dev.torc.topology.MalformedException;
import dev.torc.topology.Node;
import dev.torc.topology.Peers.Answer;
import dev.torc.topology.Pulse;
import dev.torc.topology.Question;
import dev.torc.transport.ClientSockets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks one node, by {@code TORC ASK question} on its port for clients. A thread of its own waits for the answers, one
 * question after the other.
 *
 * <p>A process has provably ended if it closed the connection on which it had answered, and its address refuses a new
 * one. A connection that is merely silent is kept, so that this can still be seen. But the network may have forgotten
 * it, which TCP would notice after a quarter of an hour: a second one is tried meanwhile, and takes its place if it is
 * answered.
 */
final class NodeConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeConnection.class);
    private static final int WAITING_MAX = 4;

    private final NodeAccess access;
    private final Executor owner;
    private final ThreadPoolExecutor asking;
    private volatile long askedNanos;
    private volatile @Nullable NodeLink link;
    private final AtomicBoolean tryingSecond = new AtomicBoolean();
    private final AtomicReference<@Nullable Second> second = new AtomicReference<>();
    private volatile boolean ended;

    // Only the thread that asks uses these fields:
    private @Nullable InetSocketAddress address;
    private String answered = "";
    private String closed = "";
    private final LoggedProblems logged = new LoggedProblems();

    /** A connection that answered while the first one was silent. */
    private record Second(InetSocketAddress address, NodeLink link, String process) {}

    /** @param owner runs the answers */
    NodeConnection(NodeAccess access, Executor owner) {
        this.access = access;
        this.owner = owner;
        asking = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING_MAX),
                Thread.ofVirtual().name("node").factory(),
                new ThreadPoolExecutor.DiscardOldestPolicy());
        asking.allowCoreThreadTimeOut(true);
    }

    /** Asks a question. If the node is slow, the oldest questions are dropped, because no answer is guaranteed. */
    void ask(Node node, Question question, Answer answer) {
        askedNanos = System.nanoTime();
        asking.execute(() -> {
            // The connection may have been closed long ago. In that case a new connection tells more.
            if (!exchange(node, question, answer)) {
                exchange(node, question, answer);
            }
        });
    }

    /** Asks on the existing connection. Returns false if the node has closed it. */
    private boolean exchange(Node node, Question question, Answer answer) {
        try {
            NodeLink open = connected(node);
            Pulse pulse = ask(open, question);
            answered = pulse.process();
            closed = "";
            complain(node, open.problem());
            owner.execute(() -> answer.answered(pulse));
        } catch (SocketTimeoutException silent) {
            complain(node, "it gives no answer");
            trySecond(node, question, answer);
        } catch (ConnectException e) {
            if (closed.equals(node.process()) && ClientSockets.isRefusal(e)) {
                owner.execute(answer::gone);
            }
            complain(node, String.valueOf(e.getMessage()));
        } catch (IOException | MalformedException e) {
            boolean byPeer = ClientSockets.isClosedByPeer(e);
            if (!byPeer) {
                closed = "";
            } else if (!answered.isEmpty()) {
                // An ending process may accept and close one more connection. That keeps what is known of it.
                closed = answered;
            }
            disconnect();
            complain(node, String.valueOf(e.getMessage()));
            return !byPeer;
        }
        return true;
    }

    /** A node that is older than 1.2.0 counts as one that does not answer, so it gets no new role. */
    private NodeLink openSupported(Node node) throws IOException {
        NodeLink open = new NodeLink(node, access);
        try {
            open.requireSupported();
            return open;
        } catch (IOException e) {
            open.close();
            throw e;
        }
    }

    private static Pulse ask(NodeLink link, Question question) throws IOException {
        String text = new String(question.encode(), StandardCharsets.US_ASCII);
        return Pulse.decode(link.request("TORC", "ASK", text).getBytes(StandardCharsets.US_ASCII));
    }

    private NodeLink connected(Node node) throws IOException {
        if (access.port(node) == 0) {
            throw new IOException("it serves only TLS (expected: --tls-keys and --tls-trusted, to ask it)");
        }
        InetSocketAddress wanted = new InetSocketAddress(node.host(), access.port(node));
        if (!wanted.equals(address)) {
            disconnect();
            closed = "";
            address = wanted;
        }
        Second answering = second.getAndSet(null);
        if (answering != null && !answering.address.equals(wanted)) {
            close(answering.link);
        } else if (answering != null) {
            close(link);
            link = answering.link;
            answered = answering.process;
            closed = "";
        }
        NodeLink open = link;
        if (open == null) {
            open = openSupported(node);
            link = open;
        }
        return open;
    }

    private void trySecond(Node node, Question question, Answer answer) {
        InetSocketAddress wanted = address;
        if (wanted == null || !tryingSecond.compareAndSet(false, true)) {
            return;
        }
        Thread.ofVirtual().name("node").start(() -> {
            NodeLink open = null;
            try {
                open = openSupported(node);
                Pulse pulse = ask(open, question);
                replaceSecond(new Second(wanted, open, pulse.process()));
                owner.execute(() -> answer.answered(pulse));
            } catch (IOException | MalformedException e) {
                LOG.debug("A second connection is not answered either", e);
                close(open);
            } finally {
                tryingSecond.set(false);
            }
        });
    }

    private void replaceSecond(@Nullable Second next) {
        Second last = second.getAndSet(next);
        close(last == null ? null : last.link);
        if (next != null && ended) {
            replaceSecond(null);
        }
    }

    /** Logs a problem once, even if the node is asked often. Null means that there is none. */
    private void complain(Node node, @Nullable String what) {
        if (what == null || what.isEmpty()) {
            logged.clear();
        } else if (logged.add(what)) {
            LOG.warn("Node {} at {}: {}", node.id(), node.address(), what);
        }
    }

    private void disconnect() {
        NodeLink open = link;
        link = null;
        answered = "";
        close(open);
    }

    private static void close(@Nullable NodeLink link) {
        if (link != null) {
            link.close();
        }
    }

    boolean closeIfIdleSince(long nanos) {
        if (askedNanos - nanos > 0) {
            return false;
        }
        close();
        return true;
    }

    @Override
    public void close() {
        ended = true;
        asking.shutdownNow();
        replaceSecond(null);
        close(link);
    }
}
