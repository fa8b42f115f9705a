package dev.torc.protocol.client;

/** Finds where replies end in the bytes of one connection, which may be cut anywhere. Replies are not decoded. */
public interface ReplyEnds {
    /** Longest line in bytes: a number, an error or a status. */
    int LINE_MAX = 64 << 10;

    /** Most bytes of an error that {@link #lastError} returns. */
    int ERROR_MAX = 200;

    /**
     * Scans on, at most to the end of the current reply.
     *
     * @param address of the bytes that follow those scanned last
     * @return how many bytes were scanned: all of them, unless {@link #isComplete}
     * @throws MalformedReplyException if the bytes are no reply; the scanner must not be used again
     */
    int scan(long address, int length) throws MalformedReplyException;

    /** Whether the last {@link #scan} came to the end of a reply. */
    boolean isComplete();

    /** Returns the least number of bytes that must still arrive to complete the current reply. */
    long missing();

    /** Returns the type of the complete reply. */
    RespType type();

    /** Returns the beginning of the last error, or an empty string. */
    String lastError();
}
