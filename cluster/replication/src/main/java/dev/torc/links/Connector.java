package dev.torc.links;

import java.io.IOException;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/** Opens connections to primaries, with or without TLS. */
@FunctionalInterface
public interface Connector {
    /** Time-out for connecting in milliseconds. */
    int CONNECT_MS = 5_000;

    /** @throws IOException if there is no connection; the message has the reason */
    Socket connect(String host, int port) throws IOException;

    /** Connects like {@link #connect}, for a link that may carry a full copy. The socket has a channel if it can. */
    default Socket connectForCopies(String host, int port) throws IOException {
        return connect(host, port);
    }

    /** Closes a socket if there is one. This ends the wait of a thread that reads it. */
    static void close(@Nullable Socket socket) {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            // The socket is closed in any case.
        }
    }
}
