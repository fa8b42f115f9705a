package dev.torc.links;

import java.io.IOException;
import java.net.Socket;

/** Opens connections to primaries, with or without TLS. */
@FunctionalInterface
public interface Connector {
    /** Time-out for connecting in milliseconds. */
    int CONNECT_MS = 5_000;

    /** @throws IOException if there is no connection; the message has the reason */
    Socket connect(String host, int port) throws IOException;
}
