package dev.torc.links;

import dev.torc.server.TorcServer;
import dev.torc.transport.ClientSockets;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Opens {@linkplain ClientSockets#link links} to other servers, encrypted with the cluster's key or
 * {@code tls-replication}.
 */
public final class SocketConnector implements Connector {
    private final TorcServer server;
    private @Nullable TlsConfig settings;
    private @Nullable SSLSocketFactory sockets;

    public SocketConnector(TorcServer server) {
        this.server = server;
    }

    @Override
    public Socket connect(String host, int port) throws IOException {
        return ClientSockets.link(host, port, certificates(), server.peers(), CONNECT_MS, CONNECT_MS);
    }

    @Override
    public Socket connectForCopies(String host, int port) throws IOException {
        return ClientSockets.linkWithChannel(host, port, certificates(), server.peers(), CONNECT_MS, CONNECT_MS);
    }

    private @Nullable SSLSocketFactory certificates() throws IOException {
        return server.state().settings().tls.replication.isOn() ? sockets() : null;
    }

    /** Keeps the factory while the settings stay, because it has the last valid files while new ones are written. */
    private synchronized SSLSocketFactory sockets() throws IOException {
        TlsConfig now = server.outgoingTls();
        if (sockets == null || !now.equals(settings)) {
            sockets = TlsClient.sockets(now);
            settings = now;
        }
        return sockets;
    }
}
