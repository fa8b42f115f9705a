package dev.torc.proxy.link;

import dev.torc.protocol.reply.BufferPool;
import org.jspecify.annotations.Nullable;

/**
 * A request that goes to a node unchanged and has one reply that counts. Subclasses define what happens with the reply;
 * this class ignores it.
 */
public class Request {
    private @Nullable Chunk chunk;
    private int offset;
    private int length;

    /** Next request on the same connection. */
    @Nullable Request next;

    /** Time at which the request was sent completely, and time at which it was answered. */
    long sentNs;

    long answeredNs;

    /** Connection on which the reply arrived, or null. */
    @Nullable NodeLink by;

    /** Shortest round trip to the answering node that was seen lately. */
    long networkNs;

    /** Number of replies before the one that counts. More than 0 if the request holds several commands. */
    int repliesBefore;

    /** Number of its replies that wait for a verdict, and whether one has got a negative verdict. */
    int verdictsDue;

    boolean isUnconfirmed;

    boolean hasAwaitedShards;

    /** Length of the reply that {@link DeferredRequests} keeps. */
    int deferredLength;

    /** The possible outcomes of a request whose connection was lost. */
    public enum Fate {
        /** The node cannot have run the request. */
        NOT_EXECUTED,
        /** The node had at least a part of the request, and may have run it. */
        UNKNOWN
    }

    /** Handles the reply. Its bytes are valid during this call. The request may be sent again from here. */
    protected void replied(long address, int replyLength) {
        release();
    }

    /** Called when no reply will come. May send the request again. */
    protected void failed(Fate fate, String why) {
        release();
    }

    /** Handles a reply that precedes the one that counts. */
    protected void passed(long address, int replyLength) {}

    /** Called with the memory that a deferred reply and its request take, and with its negative when that ends. */
    protected void deferralChanged(long bytes) {}

    final void stored(Chunk in, int at, int bytes) {
        Chunk before = chunk;
        chunk = in;
        offset = at;
        length = bytes;
        if (before != null) {
            before.leave();
        }
    }

    /** Copies the bytes of a request that cannot be sent yet. Returns false if there is no memory for them. */
    public final boolean keep(BufferPool pool, long from, int bytes) {
        RequestLog log = new RequestLog(pool, bytes);
        boolean kept = log.append(this, from, bytes);
        log.close();
        return kept;
    }

    /** Returns the address of the request's bytes, valid from sending until {@link #release}. */
    public final long address() {
        Chunk in = chunk;
        return in == null ? 0 : in.address + offset;
    }

    public final int length() {
        return length;
    }

    /** Whether a node has the whole request. */
    final boolean isSent() {
        Chunk in = chunk;
        return in != null && in.sent >= offset + length;
    }

    /** Returns the node's response time. */
    public final long answerNs() {
        return answeredNs - sentNs;
    }

    /** Returns the shortest round trip to the answering node that was seen lately. */
    public final long networkNs() {
        return networkNs;
    }

    /** Returns the address of the node that answered, for logs. */
    public final String node() {
        return by == null ? "" : by.node().toString();
    }

    /** Returns the connection on which the reply arrived, or null. */
    public final @Nullable NodeLink answeredBy() {
        return by;
    }

    /** Whether the request is a script that may invalidate tags. Only a shared connection tells. */
    public final boolean hasAwaitedShards() {
        return hasAwaitedShards;
    }

    /** Frees the copy of the request, which then cannot be sent again. */
    public final void release() {
        Chunk in = chunk;
        chunk = null;
        length = 0;
        if (in != null) {
            in.leave();
        }
    }
}
