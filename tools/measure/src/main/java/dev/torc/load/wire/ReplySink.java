package dev.torc.load.wire;

import java.io.IOException;

/** Gets each complete reply, in the order of the requests. */
@FunctionalInterface
public interface ReplySink {
    /**
     * Handles a reply.
     *
     * @param length bytes of a bulk string, elements of an array, or the value of an integer; else 0
     * @throws IOException if there is no request for it
     */
    void reply(ReplyKind kind, long length) throws IOException;
}
