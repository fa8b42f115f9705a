package dev.torc.proxy.link;

import dev.torc.protocol.client.MalformedReplyException;

/** Finds where the replies on a connection end. It remembers how far it has read an incomplete one. */
public interface ReplyEnd {
    /** Longest reply in bytes, so that an offset within it fits an int. */
    int REPLY_MAX = 1 << 30;

    /**
     * Looks for the end of the reply that begins at {@code address}. While it is incomplete, the next call must begin
     * with the same bytes.
     *
     * @return the reply's length, or 0 if it is incomplete
     * @throws MalformedReplyException if the bytes are no reply, or the reply is too long
     */
    int scan(long address, int length) throws MalformedReplyException;

    /** After an incomplete reply, returns how many of its bytes must be there before scanning again makes sense. */
    long needed();
}
