package dev.torc.protocol.client;

import java.io.IOException;

/** Counts the memory of replies while they are read, so that several connections can share one bound. */
@FunctionalInterface
public interface ReplyMemory {
    /** Counts nothing. */
    ReplyMemory UNCOUNTED = _ -> {};

    /**
     * Called before a part of a reply is allocated.
     *
     * @throws IOException to refuse the reply, which breaks its connection
     */
    void take(long bytes) throws IOException;
}
