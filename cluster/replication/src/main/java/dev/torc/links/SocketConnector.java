package dev.torc.links;

import dev.torc.server.TorcServer;
import dev.torc.transport.netty.TlsClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocket;

/** Connects as the server's settings say: encrypted with {@code tls-replication}. */
public final class SocketConnector implements Connector {
    private final TorcServer server;

    public SocketConnector(TorcServer server) {
        this.server = server;
    }

    @Override
    public Socket connect(String host, int port) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), CONNECT_MS);
            if (!server.state().settings().tls.replication.isOn()) {
                return socket;
            }
            SSLSocket encrypted =
                    (SSLSocket) TlsClient.sockets(server.outgoingTls()).createSocket(socket, host, port, true);
            encrypted.setSoTimeout(CONNECT_MS);
            encrypted.startHandshake();
            return encrypted;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }
}
