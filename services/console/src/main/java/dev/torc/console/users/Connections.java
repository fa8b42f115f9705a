package dev.torc.console.users;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All users' connections to the nodes. Those that nobody uses are kept for half a minute, each for its own login. They
 * have CLIENT NO-TOUCH on, so that looking at keys changes neither the statistics nor the eviction order.
 */
final class Connections implements AutoCloseable {
    /** Heap that the buffers of a connection take. */
    static final int BUFFER_BYTES = 200 << 10;

    static final byte[][] NO_TOUCH_ON = NodeClient.words("CLIENT", "NO-TOUCH", "ON");
    static final byte[][] NO_TOUCH_OFF = NodeClient.words("CLIENT", "NO-TOUCH", "OFF");

    /** Longest wait for a reply. */
    private static final int ANSWER_MS = 10_000;

    /** Memory that one reply may take. */
    private static final long REPLY_MAX = 64L << 20;

    private static final int IDLE_MAX = 100;

    /** Idle connections of one login to one node. They count against the user's max-connections. */
    private static final int ALIKE_MAX = 4;

    private static final long KEPT_NS = TimeUnit.SECONDS.toNanos(30);

    /** Thrown if a node takes no connection, so that it has run nothing of a request. */
    static final class UnreachedException extends IOException {
        UnreachedException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private record Idle(NodeAccess access, Node node, NodeClient client, long sinceNanos) {
        boolean isFor(NodeAccess login, Node at) {
            return access.equals(login) && node.address().equals(at.address());
        }
    }

    /** The newest comes first. */
    private final Deque<Idle> idle = new ArrayDeque<>();

    private final Supplier<@Nullable NodeAccess> console;
    private boolean closed;

    /** @param console returns the console's own login, or null if it has none yet */
    Connections(Supplier<@Nullable NodeAccess> console) {
        this.console = console;
    }

    /**
     * Returns a connection, which goes to {@link #giveBack} or is closed. A kept one is tried first: its node may have
     * crashed, and a command that was sent there must not be sent again.
     */
    NodeClient take(NodeAccess access, Node node) throws IOException {
        if (newest(access, node) instanceof Idle found) {
            if (answers(found.client)) {
                return found.client;
            }
            closeAll(other -> other.isFor(access, node));
        }
        try {
            return open(access, node);
        } catch (IOException e) {
            throw e instanceof RefusedException ? e : new UnreachedException(e);
        }
    }

    private NodeClient open(NodeAccess access, Node node) throws IOException {
        NodeClient client = access.connect(node, ANSWER_MS, REPLY_MAX);
        try {
            RespValue reply = client.attempt((Object[]) NO_TOUCH_ON); // Redis has it since 7.2
            if (reply.isError() && reply.text().startsWith("NOPERM")) {
                turnOnAsConsole(client, access);
            }
            return client;
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    /**
     * Sets NO-TOUCH for a user with only {@code +@read}, who may not. The option outlasts the second login.
     *
     * @throws IOException unless the connection is the user's again
     */
    private void turnOnAsConsole(NodeClient client, NodeAccess user) throws IOException {
        if (console.get() instanceof NodeAccess own && user.password() != null && !own.equals(user)) {
            client.attemptAll(List.of(login(own), NO_TOUCH_ON));
            client.ask((Object[]) login(user));
        }
    }

    private static byte[][] login(NodeAccess access) {
        return NodeClient.words(
                "AUTH",
                Objects.requireNonNullElse(access.user(), "default"),
                Objects.requireNonNullElse(access.password(), ""));
    }

    /** Asks by HELLO, which needs no right and does not count against the user's max-requests. */
    private static boolean answers(NodeClient client) {
        try {
            client.attempt("HELLO", "2");
            return true;
        } catch (IOException e) {
            client.close();
            return false;
        }
    }

    private synchronized @Nullable Idle newest(NodeAccess access, Node node) {
        for (Iterator<Idle> all = idle.iterator(); all.hasNext(); ) {
            Idle next = all.next();
            if (next.isFor(access, node)) {
                all.remove();
                return next;
            }
        }
        return null;
    }

    /** Keeps a connection on which no reply is missing. */
    synchronized void giveBack(NodeAccess access, Node node, NodeClient client) {
        if (closed || idle.stream().filter(other -> other.isFor(access, node)).count() >= ALIKE_MAX) {
            client.close();
            return;
        }
        idle.addFirst(new Idle(access, node, client, System.nanoTime()));
        if (idle.size() > IDLE_MAX) {
            idle.removeLast().client.close();
        }
    }

    /** Closes the idle connections of a login. */
    void closeOf(NodeAccess access) {
        closeAll(other -> other.access.equals(access));
    }

    /** Whether a login has an idle connection to a node. */
    synchronized boolean has(NodeAccess access, Node node) {
        return idle.stream().anyMatch(other -> other.isFor(access, node));
    }

    /** Closes connections that were not used for a while. */
    void closeIdle() {
        long now = System.nanoTime();
        closeAll(other -> now - other.sinceNanos > KEPT_NS);
    }

    private synchronized void closeAll(Predicate<Idle> which) {
        idle.stream().filter(which).forEach(other -> other.client.close());
        idle.removeIf(which);
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeAll(_ -> true);
    }
}
