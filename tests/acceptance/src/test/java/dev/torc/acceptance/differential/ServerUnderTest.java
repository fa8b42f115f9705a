package dev.torc.acceptance.differential;

import dev.torc.peers.RespConnection;
import java.io.IOException;

/** A running server that speaks Redis's protocol. */
interface ServerUnderTest extends AutoCloseable {
    /** For messages. */
    String name();

    String host();

    int port();

    /** Opens a connection that needs no further login. */
    default RespConnection connect(int timeoutMs) throws IOException {
        return new RespConnection(host(), port(), timeoutMs);
    }

    @Override
    void close();
}
