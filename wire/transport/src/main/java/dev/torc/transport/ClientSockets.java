package dev.torc.transport;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Opens blocking connections for clients. */
public final class ClientSockets {
    private ClientSockets() {}

    /**
     * Connects, with TLS if a factory is given. Small packets are sent at once.
     *
     * @param silenceMillis time after which a read gives up with a {@link java.net.SocketTimeoutException}; 0 for never
     * @throws ConnectException if the address refuses the connection
     */
    public static Socket connect(
            String host, int port, @Nullable SSLSocketFactory tls, int connectMillis, int silenceMillis)
            throws IOException {
        Socket plain = new Socket();
        try {
            plain.connect(new InetSocketAddress(host, port), connectMillis);
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(silenceMillis);
            if (tls == null) {
                return plain;
            }
            SSLSocket encrypted = (SSLSocket) tls.createSocket(plain, host, port, true);
            encrypted.startHandshake();
            return encrypted;
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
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
