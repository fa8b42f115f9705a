package dev.torc.manager;

import dev.torc.coordination.ClusterSecret;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.FormatQuestion;
import dev.torc.protocol.client.RespClient;
import dev.torc.topology.Node;
import dev.torc.transport.ClientSockets;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.Nullable;

/** A connection to a node. Commands are answered one after the other with short texts. */
final class NodeLink implements AutoCloseable {
    static final int TIMEOUT_MILLIS = 1_000;
    private static final int END_MILLIS = 60_000;
    private static final int REPLY_MAX = 8_192;

    private final Socket socket;
    private final RespClient client;

    private @Nullable String problem;
    private boolean lacksUsers;

    /**
     * Connects and logs in. A node that knows none of the passwords still answers a manager's questions.
     *
     * @throws java.net.ConnectException if the address refuses
     */
    NodeLink(Node node, NodeAccess access) throws IOException {
        socket = ClientSockets.connect(
                node.host(), access.port(node), access.tls(node), access.peers(), TIMEOUT_MILLIS, TIMEOUT_MILLIS);
        try {
            client = new RespClient(socket.getInputStream(), socket.getOutputStream(), socket, REPLY_MAX);
            logIn(access);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private void logIn(NodeAccess access) throws IOException {
        if (access.currentSecret().get() instanceof String secret && refusal(ClusterSecret.USER, secret) == null) {
            return;
        }
        String refusal = refusal(null, access.password());
        if (refusal != null) {
            problem = "it refuses the managers' password for nodes: " + refusal;
            lacksUsers = isLackOfUsers(refusal);
        }
    }

    /** A node that only loads its data takes AUTH and SHUTDOWN. So LOADING means that it does not know its users. */
    private static boolean isLackOfUsers(String error) {
        return error.startsWith("LOADING");
    }

    /** Logs in. Returns the node's error, or null. */
    private @Nullable String refusal(@Nullable String user, @Nullable String password) throws IOException {
        try {
            client.authenticate(user, password);
            return null;
        } catch (ErrorReplyException e) {
            return e.text();
        }
    }

    /** Returns why the node may refuse commands, or null if there is no problem. */
    @Nullable String problem() {
        return problem;
    }

    /**
     * Sends a command and waits for its reply. If the reply to an earlier command is still missing, only waits for
     * that.
     *
     * @throws SocketTimeoutException if there is no reply within a second; the link can still be used
     */
    String request(String... words) throws IOException {
        try {
            return client.call(words).text();
        } catch (ErrorReplyException e) {
            throw new IOException("it answers '" + e.text() + "'", e);
        }
    }

    /** Whether the node says that it still warms up. One that refuses INFO says nothing. */
    boolean isCold() throws IOException {
        try {
            return client.call("INFO", "server").text().lines().anyMatch("warm:0"::equals);
        } catch (ErrorReplyException e) {
            return false;
        }
    }

    /** @throws IOException if the node is older than 1.2.0 */
    void requireSupported() throws IOException {
        FormatQuestion.requireSupported(client, "it");
    }

    int formatLevel() throws IOException {
        return FormatQuestion.ask(client);
    }

    /** Sends SHUTDOWN, and waits up to a minute for the end of the connection. */
    void shutDown() throws IOException {
        socket.setSoTimeout(END_MILLIS);
        try {
            throw new IOException("it answers '" + client.call("SHUTDOWN").text() + "'");
        } catch (ErrorReplyException e) {
            if (lacksUsers || isLackOfUsers(e.text())) {
                throw new UsersUnknownException(e);
            }
            throw new IOException("it answers '" + e.text() + "'", e);
        } catch (EOFException e) {
            // The node has closed the connection, as it should.
        } catch (SocketTimeoutException e) {
            throw new IOException("it did not exit within a minute", e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
