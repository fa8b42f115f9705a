package dev.torc.transport;

import dev.torc.transport.peer.PeerTls;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Opens blocking connections for clients. */
public final class ClientSockets {
    /** TCP repeats its request for a connection after one second, and then doubles the pause. */
    private static final int ATTEMPT_MILLIS = 1_500;

    private static final int REPLY_BYTES_MAX = 4 << 10;

    private enum Use {
        PLAIN,
        LINK,
        LINK_WITH_CHANNEL
    }

    /**
     * Carries TLS. To close a TLS 1.3 connection, the JDK shuts the output down and then reads once more, so that late
     * bytes cause no reset. With a silent peer, that would block the caller for a second read timeout.
     */
    private static final class TlsCarrier extends Socket {
        private static final int LAST_READ_MILLIS = 50;

        @Override
        public void shutdownOutput() throws IOException {
            if (getSoTimeout() > LAST_READ_MILLIS) {
                setSoTimeout(LAST_READ_MILLIS);
            }
            super.shutdownOutput();
        }
    }

    private ClientSockets() {}

    /**
     * Connects, with TLS if a factory is given. Small packets are sent at once. The connection outlasts a cut of the
     * network, but then stays silent for up to as long again.
     *
     * @param connectMillis time after which connecting gives up; 0 for the system's limit
     * @param silenceMillis time after which a read gives up with a {@link SocketTimeoutException}; 0 for never
     * @throws ConnectException if the address refuses the connection
     */
    public static Socket connect(
            String host, int port, @Nullable SSLSocketFactory tls, int connectMillis, int silenceMillis)
            throws IOException {
        return connect(host, port, tls, PeerTls.NONE, connectMillis, silenceMillis);
    }

    /** Connects to a node, with the cluster's key in place of {@code tls} if its mode says so. */
    public static Socket connect(
            String host, int port, @Nullable SSLSocketFactory tls, PeerTls peers, int connectMillis, int silenceMillis)
            throws IOException {
        return open(host, port, tls, peers, connectMillis, silenceMillis, Use.PLAIN);
    }

    /**
     * Connects like {@link #connect}, for a caller that connects again after a failure. The connection fails when the
     * network has been silent for four seconds. So work goes on within about three seconds after a cut of any length.
     */
    public static Socket link(
            String host, int port, @Nullable SSLSocketFactory tls, PeerTls peers, int connectMillis, int silenceMillis)
            throws IOException {
        return open(host, port, tls, peers, connectMillis, silenceMillis, Use.LINK);
    }

    /**
     * Connects like {@link #link}. Without TLS, the socket has a channel, which reads much data without a copy on the
     * Java heap. An interrupt of a thread that uses such a socket closes it.
     */
    public static Socket linkWithChannel(
            String host, int port, @Nullable SSLSocketFactory tls, PeerTls peers, int connectMillis, int silenceMillis)
            throws IOException {
        return open(host, port, tls, peers, connectMillis, silenceMillis, Use.LINK_WITH_CHANNEL);
    }

    private static Socket open(
            String host,
            int port,
            @Nullable SSLSocketFactory tls,
            PeerTls peers,
            int connectMillis,
            int silenceMillis,
            Use use)
            throws IOException {
        InetSocketAddress address = new InetSocketAddress(host, port);
        PeerTls.Request request = peers.requestTo(address, tls != null);
        Socket plain = dial(address, connectMillis, use, tls != null || request != null);
        try {
            if (use != Use.PLAIN) {
                SilenceLimit.set(plain);
            }
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(silenceMillis);
            SSLSocketFactory agreed = request == null ? tls : negotiate(plain, request);
            if (agreed == null) {
                return plain;
            }
            SSLSocket encrypted = (SSLSocket) agreed.createSocket(plain, host, port, true);
            encrypted.startHandshake();
            return encrypted;
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    /** Returns null if the connection continues in clear. */
    private static @Nullable SSLSocketFactory negotiate(Socket plain, PeerTls.Request request) throws IOException {
        plain.getOutputStream().write(request.encode());
        InputStream in = plain.getInputStream();
        int type = in.read();
        int next = type;
        for (int length = 1; next >= 0 && next != '\n' && length < REPLY_BYTES_MAX; length++) {
            next = in.read();
        }
        if (next != '\n') {
            throw new EOFException("it closed the connection before TLS began. If it is running, " + PeerTls.REFUSED);
        }
        if (type != '+' && request.isRequired()) {
            throw new IOException(PeerTls.REFUSED);
        }
        return type == '+' ? request.key().context().getSocketFactory() : null;
    }

    /** Makes short attempts until the time is over. */
    private static Socket dial(InetSocketAddress address, int millis, Use use, boolean hasTls) throws IOException {
        for (int left = millis; ; left -= ATTEMPT_MILLIS) {
            Socket socket = newSocket(use, hasTls);
            try {
                socket.connect(address, Math.min(left, ATTEMPT_MILLIS));
                return socket;
            } catch (IOException | RuntimeException e) {
                socket.close();
                if (!(e instanceof SocketTimeoutException) || left <= ATTEMPT_MILLIS) {
                    throw e;
                }
            }
        }
    }

    private static Socket newSocket(Use use, boolean hasTls) throws IOException {
        if (hasTls) {
            return new TlsCarrier();
        }
        return use == Use.LINK_WITH_CHANNEL ? SocketChannel.open().socket() : new Socket();
    }

    /** Returns whether the other side closed the connection, and not this machine after a time-out. */
    public static boolean isClosedByPeer(Exception e) {
        String message = String.valueOf(e.getMessage());
        return e instanceof EOFException
                || e.getCause() instanceof EOFException
                || message.startsWith("Connection reset")
                || message.startsWith("Broken pipe");
    }

    /** Returns whether the address refused the connection. An unreachable network causes the same exception. */
    public static boolean isRefusal(ConnectException e) {
        return String.valueOf(e.getMessage()).startsWith("Connection refused");
    }
}
