package dev.torc.replication;

import dev.torc.links.Connector;
import java.io.IOException;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * A connection that is opened before it is needed, so that paused writes wait for no TCP or TLS handshake. The first
 * {@link #connect} to its address gets it if it is open by then. All other calls dial as usual. Thread-safe.
 */
final class EarlyConnection implements Connector {
    private final Connector connector;
    private final String host;
    private final int port;
    private @Nullable Socket socket;
    private boolean isWanted = true;
    private volatile boolean isDialing = true;

    private EarlyConnection(Connector connector, String host, int port) {
        this.connector = connector;
        this.host = host;
        this.port = port;
    }

    /** Begins to dial, on a thread of its own. */
    static EarlyConnection to(Connector connector, String host, int port) {
        EarlyConnection early = new EarlyConnection(connector, host, port);
        Thread.ofPlatform().name("torc-dial").daemon().start(early::dial);
        return early;
    }

    private void dial() {
        try {
            keep(connector.connect(host, port));
        } catch (IOException e) {
            // Whoever needs the connection dials again, and reports the failure.
        } finally {
            isDialing = false;
        }
    }

    private synchronized void keep(Socket open) {
        if (isWanted) {
            socket = open;
        } else {
            Connector.close(open);
        }
    }

    boolean isDialing() {
        return isDialing;
    }

    @Override
    public Socket connect(String toHost, int toPort) throws IOException {
        Socket open = toHost.equals(host) && toPort == port ? take() : null;
        return open != null ? open : connector.connect(toHost, toPort);
    }

    /** Closes the connection unless somebody has taken it. */
    void discard() {
        Connector.close(take());
    }

    private synchronized @Nullable Socket take() {
        Socket open = socket;
        socket = null;
        isWanted = false;
        return open;
    }
}
