package dev.torc.nodes;

import dev.torc.coordination.ClusterSecret;
import dev.torc.protocol.client.RespClient;
import dev.torc.text.TextFile;
import dev.torc.topology.MalformedException;
import dev.torc.topology.Node;
import dev.torc.transport.ClientSockets;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Credentials and TLS settings for connections to a cluster's nodes.
 *
 * @param password null for none
 * @param tls null to use only ports without TLS
 * @param user null for the default user
 * @param isPasswordOptional whether a server that has no password is accepted too
 * @param secret the {@link ClusterSecret}, which is tried before the user and password; null for none
 * @param peers the cluster's key, which encrypts but logs nobody in
 */
public record NodeAccess(
        @Nullable String password,
        @Nullable SSLSocketFactory tls,
        @Nullable String user,
        boolean isPasswordOptional,
        @Nullable String secret,
        PeerTls peers) {
    public NodeAccess(
            @Nullable String password,
            @Nullable SSLSocketFactory tls,
            @Nullable String user,
            boolean isPasswordOptional) {
        this(password, tls, user, isPasswordOptional, null, PeerTls.NONE);
    }

    public NodeAccess(@Nullable String password, @Nullable SSLSocketFactory tls, @Nullable String user) {
        this(password, tls, user, false);
    }

    /** Creates an access for the default user. */
    public NodeAccess(@Nullable String password, @Nullable SSLSocketFactory tls) {
        this(password, tls, null);
    }

    /**
     * Creates an access for servers that are reached at one address.
     *
     * @param password a file whose first line is the password
     * @param keys a PEM file with a certificate and its key, for servers that require one
     * @param trusted a PEM file with certificates to verify the server by; null for no TLS
     * @param checksName whether a server's certificate must name its host
     * @throws IOException if a file is invalid
     */
    public static NodeAccess of(
            @Nullable Path password, @Nullable Path keys, @Nullable Path trusted, boolean checksName)
            throws IOException {
        if (keys != null && trusted == null) {
            throw new IOException(
                    "a client certificate is given, but no CA certificates to verify the server (expected: both)");
        }
        return new NodeAccess(
                firstLine(password),
                trusted == null ? null : context(keys, trusted, checksName).getSocketFactory());
    }

    /** @param trusted null to trust the JVM's authorities, which always checks the host's name */
    static SSLContext context(@Nullable Path keys, @Nullable Path trusted, boolean checksName) throws IOException {
        Path own = keys == null ? Path.of("") : keys;
        return TlsClient.context(TlsConfig.ofKeys(own)
                .withClients(TlsConfig.ClientCertificates.NO, trusted)
                .checkingName(checksName));
    }

    /**
     * Returns the first line of a password file. Passwords cannot be options, since all users of the machine see a
     * process's arguments.
     */
    public static @Nullable String firstLine(@Nullable Path file) throws IOException {
        return file == null ? null : TextFile.password(file);
    }

    /** Returns the node at an address that a user or a server has named. Its port speaks TLS if this access does. */
    public Node node(String host, long port) throws IOException {
        return node(host, port, tls != null);
    }

    /** Returns the node at an address whose port speaks TLS, or does not. */
    public static Node node(String host, long port, boolean isEncrypted) throws IOException {
        if (port < 0 || port > 65_535) {
            throw new IOException(host + ": port " + port + " (expected: 0 to 65535)");
        }
        try {
            return node(new ServerAddress.Host(host, (int) port), isEncrypted);
        } catch (MalformedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    static Node node(ServerAddress.Host host, boolean isEncrypted) {
        return new Node("server", 1, host.name(), isEncrypted ? 0 : host.port(), isEncrypted ? host.port() : 0, "", "");
    }

    /**
     * Returns the password for AUTH, or null to send none. A named user without a password must not act as the default
     * user, so it sends an empty one. A server accepts that from a user with {@code nopass}.
     */
    public @Nullable String passwordToSend() {
        return password == null && user != null && !user.equals("default") ? "" : password;
    }

    /**
     * Returns an access that does not depend on the default user. One that names a user keeps its login.
     *
     * @param clusterPassword null if it is unknown
     */
    public NodeAccess asMemberOf(String cluster, @Nullable String clusterPassword) {
        String member = user == null ? ClusterSecret.of(clusterPassword, cluster) : null;
        return new NodeAccess(password, tls, user, isPasswordOptional, member, PeerTls.of(clusterPassword));
    }

    /** Like {@link #asMemberOf(String, String)}, with a key that follows the password's file. */
    public NodeAccess asMemberBy(String cluster, @Nullable Path passwordFile) throws IOException {
        String clusterPassword = firstLine(passwordFile);
        return asMemberOf(cluster, clusterPassword).with(PeerTls.following(passwordFile, clusterPassword));
    }

    /** Returns an access with the same encryption and another login. */
    public NodeAccess as(@Nullable String otherUser, @Nullable String otherPassword) {
        return new NodeAccess(otherPassword, tls, otherUser, false, null, peers);
    }

    /** Returns an access with the same login that encrypts with a cluster's keys. */
    public NodeAccess with(PeerTls keys) {
        return new NodeAccess(password, tls, user, isPasswordOptional, secret, keys);
    }

    /** Leaves the password out. */
    @Override
    public String toString() {
        return (user == null ? "default" : user) + (tls == null ? "" : " with TLS");
    }

    /** Returns how many keys these nodes have together, in all databases. */
    public long keys(List<Node> of) throws IOException {
        long keys = 0;
        for (Node node : of) {
            try (NodeClient client = connect(node)) {
                keys += client.databases().values().stream().reduce(0L, Long::sum);
            }
        }
        return keys;
    }

    /** Opens a connection and logs in. */
    public NodeClient connect(Node node) throws IOException {
        return connect(node, NodeClient.ANSWER_MS);
    }

    /**
     * Opens a connection and logs in.
     *
     * @param answerMillis time limit for each reply
     */
    public NodeClient connect(Node node, int answerMillis) throws IOException {
        return connect(node, answerMillis, RespClient.REPLY_MAX);
    }

    /**
     * Opens a connection and logs in.
     *
     * @param answerMillis time limit for each reply
     * @param replyBytesMax memory that one reply may take; a longer one breaks the connection
     */
    public NodeClient connect(Node node, int answerMillis, long replyBytesMax) throws IOException {
        return open(node, answerMillis, replyBytesMax, false);
    }

    /**
     * Opens a connection that fails soon on a silent network, and logs in. It is for work that goes on with a new
     * connection: see {@link ClientSockets#link}.
     *
     * @param answerMillis time limit for each reply
     */
    public NodeClient link(Node node, int answerMillis) throws IOException {
        return open(node, answerMillis, RespClient.REPLY_MAX, true);
    }

    private NodeClient open(Node node, int answerMillis, long replyBytesMax, boolean isLink) throws IOException {
        boolean encrypted = tls != null && node.tlsPort() != 0;
        if (!encrypted && node.port() == 0 && !peers.hasKey()) {
            throw new IOException(node.host() + ":" + node.tlsPort()
                    + " serves only TLS (expected: --tls-keys and --tls-trusted, to reach it)");
        }
        return new NodeClient(
                node.host(),
                node.linkPort(encrypted),
                encrypted ? tls : null,
                this,
                answerMillis,
                replyBytesMax,
                isLink);
    }
}
