package dev.torc.server.hosting;

/**
 * The proxy's end of a hosted session, as the node uses it. A method may close the {@link SessionHost}, but not use it.
 */
public interface SessionPort {
    /** Most output that a port buffers. More stays in the session, where the node's output limits apply. */
    int BUFFER_BYTES = 256 << 10;

    /** Whether the port has room for {@link #output}. */
    boolean wantsOutput();

    /** Returns how much of the node's network memory the port holds, which counts as the client's. */
    default long heldBytes() {
        return 0;
    }

    /** Takes the next bytes for the client, which may end anywhere. */
    void output(long address, int length);

    /**
     * Says that the output so far is complete, and answers the session's first requests.
     *
     * @param modes bits of {@link Modes}
     * @param writeEpoch with {@code writePosition}, where the client's last write ended
     */
    void progress(long answered, int modes, long writeEpoch, long writePosition);

    /** Reports the options as of the next {@link #progress}. */
    void changed(SessionOptions options);

    /** Names the request that would continue the first unanswered one, which is blocked, in another session. */
    void resolved(byte[] request);

    /** Says that the session runs nothing more, and has not run the unanswered requests. It is the last call. */
    void departed(byte[] replay);

    /** Says that the node has closed the session, as after QUIT or CLIENT KILL. It is the last call. */
    void ended();

    /** Says that the session has broken, so that unanswered requests may or may not have run. It is the last call. */
    void lost();
}
