package dev.torc.proxy.link;

import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of the requests to one node, in order. A request is copied to the log once, is sent from there, and stays
 * until it is answered.
 */
final class RequestLog {
    private static final int CHUNK_BYTES = 32 << 10;

    private final BufferPool pool;
    private final int chunkBytes;

    /** First chunk with unsent bytes. Equals the chunk that is written if all others are sent. */
    private @Nullable Chunk head;

    private @Nullable Chunk tail;

    RequestLog(BufferPool pool) {
        this(pool, CHUNK_BYTES);
    }

    RequestLog(BufferPool pool, int chunkBytes) {
        this.pool = pool;
        this.chunkBytes = chunkBytes;
    }

    /** Copies a request to the log. Returns false if there is no memory for it. */
    boolean append(Request request, long from, int length) {
        Chunk to = tail;
        if (to != null && to.isIdle() && to.sent == to.end) {
            to.sent = 0; // reuses the chunk, since nobody needs its content
            to.end = 0;
        }
        if (to == null || to.capacity - to.end < length) {
            to = grow(length);
            if (to == null) {
                return false;
            }
        }
        Memory.copy(from, to.address + to.end, length);
        to.use();
        request.stored(to, to.end, length);
        to.end += length;
        return true;
    }

    private @Nullable Chunk grow(int length) {
        long address = pool.acquire(Math.max(length, chunkBytes));
        if (address == 0) {
            return null;
        }
        Chunk more = new Chunk(pool, address);
        Chunk last = tail;
        tail = more;
        if (last == null) {
            head = more;
        } else {
            last.next = more;
            if (head == last) {
                advance();
            }
        }
        return more;
    }

    /** Moves on from chunks that are sent completely. */
    private void advance() {
        Chunk first = head;
        while (first != null && first != tail && first.sent == first.end) {
            head = first.next;
            first.leave();
            first = head;
        }
    }

    long outputAddress() {
        Chunk first = head;
        return first == null ? 0 : first.address + first.sent;
    }

    int outputLength() {
        Chunk first = head;
        return first == null ? 0 : first.end - first.sent;
    }

    void sent(int bytes) {
        Chunk first = head;
        if (first != null) {
            first.sent += bytes;
            advance();
        }
    }

    /** Frees memory that holds no requests. */
    void trim() {
        Chunk last = tail;
        if (last != null && last == head && last.isIdle() && last.sent == last.end) {
            close();
        }
    }

    /** Ends sending. Requests keep their bytes. */
    void close() {
        for (Chunk chunk = head; chunk != null; chunk = chunk.next) {
            chunk.leave();
        }
        head = null;
        tail = null;
    }
}
