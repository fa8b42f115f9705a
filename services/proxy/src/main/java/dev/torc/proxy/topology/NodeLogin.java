package dev.torc.proxy.topology;

import dev.torc.coordination.ClusterSecret;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.transport.ClientSockets;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Credentials and TLS settings for questions to nodes.
 *
 * @param user null for the default user
 * @param password null if none is needed
 * @param tls null if the nodes' port is not encrypted
 * @param secret the cluster secret, which is tried first; null for none
 */
public record NodeLogin(
        @Nullable String user,
        @Nullable String password,
        @Nullable SSLSocketFactory tls,
        @Nullable String secret,
        PeerLinks peers) {
    private static final int TIMEOUT_MS = 1_000;

    /** Longest reply in bytes. CLUSTER SLOTS is the largest, in a cluster with hundreds of nodes. */
    private static final long REPLY_MAX = 64 << 20;

    public NodeLogin(@Nullable String user, @Nullable String password, @Nullable SSLSocketFactory tls) {
        this(user, password, tls, null, PeerLinks.NONE);
    }

    /** Throws if a node refuses this login. A node that does not answer refuses nothing. */
    public void tryAt(NodeAddress node) throws IOException {
        try (RespClient client = connect(node)) {
            client.call("PING");
        } catch (IOException e) {
            if (e instanceof ErrorReplyException refusal && refusal.kind() == ErrorKind.WRONG_LOGIN) {
                throw new IOException(node + " refuses the login: " + refusal.text(), e);
            }
        }
    }

    /** Whether a server replies anything in time, in Redis's or memcached's protocol. Does not log in. */
    public boolean getsReplyFrom(NodeAddress server, int timeoutMs) {
        try (Socket socket = ClientSockets.connect(server.host(), server.port(), tls, timeoutMs, timeoutMs)) {
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() >= 0;
        } catch (IOException _) {
            return false;
        }
    }

    /** Opens a blocking connection. Each reply may take a second. */
    RespClient connect(NodeAddress node) throws IOException {
        return connect(node, false);
    }

    /** @param actsAsUsers whether to fail unless the login may act as other users */
    RespClient connect(NodeAddress node, boolean actsAsUsers) throws IOException {
        Socket socket = ClientSockets.connect(node.host(), node.port(), tls, peers.to(node), TIMEOUT_MS, TIMEOUT_MS);
        try {
            RespClient client = new RespClient(socket.getInputStream(), socket.getOutputStream(), socket, REPLY_MAX);
            if (!client.tryToAuthenticate(ClusterSecret.USER, secret)) { // the cluster password may be rotating
                client.authenticate(user, password);
                if (actsAsUsers) {
                    client.call("TORC", "AS", user == null ? "default" : user);
                }
            }
            return client;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
