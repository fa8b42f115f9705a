package dev.torc.proxy.link;

import dev.torc.protocol.reply.BufferPool;
import org.jspecify.annotations.Nullable;

/**
 * A piece of memory that holds requests one after the other. It is freed when it is full and sent, and all of its
 * requests are finished.
 */
final class Chunk {
    final long address;
    final int capacity;
    private final BufferPool pool;

    /** Number of bytes that are written, and how many of them are sent. */
    int end;

    int sent;

    /** Number of requests that may still be sent again from this chunk, plus one while the log writes or sends here. */
    private int users = 1;

    @Nullable Chunk next;

    Chunk(BufferPool pool, long address) {
        this.pool = pool;
        this.address = address;
        this.capacity = pool.capacity(address);
    }

    void use() {
        users++;
    }

    /** Whether only the log uses the chunk. */
    boolean isIdle() {
        return users == 1;
    }

    void leave() {
        if (--users == 0) {
            pool.release(address);
        }
    }
}
