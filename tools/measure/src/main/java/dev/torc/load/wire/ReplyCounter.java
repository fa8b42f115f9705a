package dev.torc.load.wire;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Finds the ends of replies in a stream of bytes that may be cut anywhere. Values are skipped, and only error texts are
 * kept. Each connection has its own counter.
 */
public interface ReplyCounter {
    /**
     * Scans all of {@code in} and reports each reply that ends there.
     *
     * @param in a direct buffer
     * @throws IOException if the bytes are not valid replies; the connection must not be used any more
     */
    void scan(ByteBuffer in, ReplySink sink) throws IOException;

    /** Returns the first 200 bytes of the latest error reply, or an empty string. */
    String lastError();
}
