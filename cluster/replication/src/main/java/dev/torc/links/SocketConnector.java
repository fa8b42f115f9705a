package dev.torc.links;

import dev.torc.server.TorcServer;
import dev.torc.transport.ClientSockets;
import dev.torc.transport.netty.TlsClient;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLSocketFactory;

/** Connects as the server's settings say: encrypted with {@code tls-replication}. */
public final class SocketConnector implements Connector {
    private final TorcServer server;

    public SocketConnector(TorcServer server) {
        this.server = server;
    }

    @Override
    public Socket connect(String host, int port) throws IOException {
        SSLSocketFactory tls =
                server.state().settings().tls.replication.isOn() ? TlsClient.sockets(server.outgoingTls()) : null;
        return ClientSockets.connect(host, port, tls, CONNECT_MS, CONNECT_MS);
    }
}
