package dev.torc.proxy.link;

import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Bytes;
import dev.torc.protocol.reply.Deferral;
import dev.torc.proxy.link.Request.Fate;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** One connection's requests whose replies have arrived and wait for the node's verdict. See {@link Deferral}. */
final class DeferredRequests {
    /** A wait of this length indicates a stall, during which each request would pin a chunk of the request log. */
    private static final long STALL_NS = 20_000_000;

    private final BufferPool pool;
    private final ArrayDeque<Request> requests = new ArrayDeque<>();
    private final Bytes replies;

    DeferredRequests(BufferPool pool) {
        this.pool = pool;
        this.replies = new Bytes(pool);
    }

    /** Returns the request that the next verdict concerns, or null if none waits. */
    @Nullable Request first() {
        return requests.peek();
    }

    int size() {
        return requests.size();
    }

    /** Keeps a request and its reply. Returns false, and keeps neither, if there is no memory. */
    boolean add(Request request, long reply, int replyLength, long nowNs) {
        if (!replies.append(reply, replyLength)) {
            return false;
        }
        if (requests.peek() instanceof Request oldest && nowNs - oldest.sentNs > STALL_NS && request.length() > 0) {
            request.keep(pool, request.address(), request.length()); // without memory, it stays where it is
        }
        request.deferredLength = replyLength;
        requests.add(request);
        request.deferralChanged((long) request.length() + replyLength);
        return true;
    }

    /** Returns the address of the first request's reply. */
    long firstReply() {
        return replies.first();
    }

    /** Removes the first request. Its reply stays valid until {@link #dropReply}. */
    Request removeFirst() {
        Request request = requests.remove();
        request.deferralChanged(-((long) request.length() + request.deferredLength));
        return request;
    }

    void dropReply(int length) {
        replies.drop(length);
    }

    /** Fails all requests, because no verdict will come. */
    void failAll(String why) {
        replies.release();
        while (!requests.isEmpty()) {
            removeFirst().failed(Fate.UNKNOWN, why);
        }
    }
}
