package dev.torc.proxy.link;

import dev.torc.protocol.client.MalformedReplyException;
import dev.torc.protocol.client.ReplyScanner;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Bytes;
import org.jspecify.annotations.Nullable;

/** One attempt to rebuild a client's state in a new session. The client sees none of the replies. */
public final class SessionReplay {
    public final Bytes unsent;
    public final int commands;

    private final ReplyScanner replies = new ReplyScanner();
    private @Nullable String error;

    public SessionReplay(BufferPool pool, byte[] encoded) {
        unsent = new Bytes(pool);
        error = unsent.append(encoded) ? null : LinkTable.NO_MEMORY;
        commands = scan(unsent.first(), unsent.length()); // requests are valid replies too
    }

    /** Notes errors in some output, and returns how many replies end in it. */
    public int scan(long address, int length) {
        int complete = 0;
        try {
            for (int at = 0; at < length; ) {
                at += replies.scan(address + at, length - at);
                if (replies.isComplete()) {
                    complete++;
                    error = replies.type().isError() ? replies.lastError() : error;
                }
            }
        } catch (MalformedReplyException e) {
            error = e.getMessage();
        }
        return complete;
    }

    public @Nullable String error() {
        return error;
    }
}
