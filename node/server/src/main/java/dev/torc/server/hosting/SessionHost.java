package dev.torc.server.hosting;

/** The node's end of a hosted session, as the proxy uses it. Only for the event loop of the client's connection. */
public interface SessionHost {
    /** The longest time that a recalled session waits for subscribers to move. */
    long BARRIER_NS = 8_000_000_000L;

    /** Whether {@link #offer} would take bytes. */
    boolean acceptsRequests();

    /** Whether {@link #offer} and {@link #flush} have work without new requests. */
    boolean hasWork();

    /** Begins a turn with the next bytes of the requests, which may be none. Returns how many it has taken. */
    int offer(long address, int length);

    /** Ends a turn, and may call the {@link SessionPort}. */
    void flush();

    /** Changes the user. No request may be unanswered. */
    void logIn(Login login);

    /** Ends the replay, if any, and describes the requests that follow. No request may be unanswered. */
    void resume(Resumption resumption);

    /** Asks the session to depart. */
    void recall();

    /** Ends the session. Its port hears nothing more. */
    void close();

    /** Closes the session of a silent node, so that requests in transit cannot reach it later. */
    default void abort() {
        close();
    }
}
