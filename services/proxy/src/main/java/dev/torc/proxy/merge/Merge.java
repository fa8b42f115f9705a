package dev.torc.proxy.merge;

import dev.torc.protocol.reply.Bytes;

/**
 * Merges the replies to a command's parts, which went to several nodes, into one. They are added in the order in which
 * the parts were sent.
 */
public interface Merge {
    /**
     * Adds the reply to a part. The last one makes it write the whole reply.
     *
     * @return false if there is no memory for it
     */
    boolean add(long address, int length, Bytes output);

    /** Whether the client gets no reply, not even an error. */
    default boolean isSilent() {
        return false;
    }

    /** Returns the size of the replies collected so far. */
    default int heldBytes() {
        return 0;
    }

    /** Frees the replies collected so far, because the client has gone. */
    default void release() {}
}
