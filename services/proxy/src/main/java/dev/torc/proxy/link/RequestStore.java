package dev.torc.proxy.link;

import dev.torc.protocol.reply.BufferPool;

/** Keeps the bytes of requests that cannot be sent yet. */
public final class RequestStore {
    private final BufferPool pool;

    public RequestStore(BufferPool pool) {
        this.pool = pool;
    }

    /** Copies a request's bytes. Returns false if there is no memory for them. */
    public boolean keep(Request request, long from, int length) {
        RequestLog log = new RequestLog(pool, length);
        boolean kept = log.append(request, from, length);
        log.close();
        return kept;
    }
}
