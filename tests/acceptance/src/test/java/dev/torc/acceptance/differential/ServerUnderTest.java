package dev.torc.acceptance.differential;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.util.List;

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

    /** Returns the reply to DEBUG DIGEST-VALUE. The connection has selected the key's database. */
    default RespReply digest(RespConnection connection, int db, String key) {
        return connection.call("DEBUG", "DIGEST-VALUE", key);
    }

    /** Sends a command that a proxy would refuse to the nodes behind it. Returns false for other commands. */
    default boolean sendsToNodes(List<String> words) {
        return false;
    }

    @Override
    void close();
}
