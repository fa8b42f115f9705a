package dev.torc.load.wire;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A server's address and login.
 *
 * @param socket path of a Unix socket that replaces host and port, or null
 * @param tls null for none
 * @param database null if the address names none
 * @param timeout for connecting, for each reply to the login, and for a run in which no reply arrives
 */
public record Endpoint(
        String host,
        int port,
        @Nullable Path socket,
        @Nullable SSLContext tls,
        Protocol protocol,
        @Nullable String user,
        @Nullable String password,
        @Nullable Integer database,
        Duration timeout) {

    /** Opens a connection and logs in. Returns the non-blocking channel. Fails as {@link #converse()} does. */
    public ServerChannel connect() throws IOException {
        return converse().release();
    }

    /**
     * Opens a connection, logs in, switches to RESP3 and a database if wanted, and checks that the server answers.
     *
     * @throws IOException if that fails; the message names the endpoint
     */
    public Conversation converse() throws IOException {
        Conversation conversation = null;
        try {
            conversation = new Conversation(
                    ServerChannel.of(open(), tls == null ? null : tls.createSSLEngine(host, port)), timeout);
            greet(conversation);
            return conversation;
        } catch (IOException e) {
            if (conversation != null) {
                conversation.close();
            }
            throw new IOException(name() + ": " + describe(e), e);
        }
    }

    /** Returns another node of the same cluster, with the same login. */
    Endpoint at(String nodeHost, int nodePort) {
        return new Endpoint(nodeHost, nodePort, null, tls, protocol, user, password, database, timeout);
    }

    /** Leaves the password out. */
    @Override
    public String toString() {
        return name();
    }

    /** Returns {@code host:port}, or the path of the Unix socket. */
    public String name() {
        return socket != null ? socket.toString() : host + ":" + port;
    }

    private SocketChannel open() throws IOException {
        if (socket != null) {
            return SocketChannel.open(UnixDomainSocketAddress.of(socket));
        }
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new IOException("unknown host");
        }
        SocketChannel channel = SocketChannel.open();
        try {
            channel.socket().connect(address, (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE));
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        } catch (SocketTimeoutException e) {
            channel.close();
            throw new SocketTimeoutException("not connected within " + timeout.toSeconds() + " s");
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        return channel;
    }

    private void greet(Conversation conversation) throws IOException {
        if (protocol == Protocol.MEMCACHED) {
            conversation.askLine("version");
            return;
        }
        String userName = user == null ? "default" : user;
        if (protocol == Protocol.RESP3) {
            if (password == null) {
                conversation.ask("HELLO", "3");
            } else {
                conversation.ask("HELLO", "3", "AUTH", userName, password);
            }
        } else if (password != null) {
            if (user == null) {
                conversation.ask("AUTH", password);
            } else {
                conversation.ask("AUTH", userName, password);
            }
        }
        if (database != null && database != 0) {
            conversation.ask("SELECT", database.toString());
        }
        // Reports a missing password or a full server before the run begins.
        conversation.ask("PING");
    }

    private String describe(IOException e) {
        if (e instanceof ConnectException) {
            return "connection refused";
        }
        String message = e.getMessage();
        String layer = tls != null && (e instanceof SSLException || e instanceof SocketException) ? "TLS: " : "";
        return layer + (message == null ? e.getClass().getSimpleName() : message);
    }
}
