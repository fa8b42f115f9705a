package dev.torc.commands.call.client;

import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Push;
import dev.torc.store.SsdTier;
import dev.torc.store.ssd.Fetcher;

/** A client's connection as commands see it. Any thread. */
public interface ClientConnection {
    /** Returns the peer: {@code 127.0.0.1:1234}, {@code [::1]:1234} or {@code /path:0}. */
    String remoteAddress();

    String localAddress();

    /** Whether the peer is on this machine. */
    boolean isLocal();

    boolean isUnix();

    boolean isTls();

    /** Returns the socket's file descriptor for CLIENT LIST, or -1. */
    int fd();

    /** Returns the number of the event loop that serves the connection. */
    default int loopNumber() {
        return 0;
    }

    /**
     * Returns the network memory for what the client leaves here, such as queued commands. Only for the connection's
     * own loop.
     */
    BufferPool memory();

    /** Returns the bytes of requests that are read and not yet executed. */
    long queryBytes();

    /** Whether the running request has come alone, and is the only command of its turn. Only while it runs. */
    boolean hasOneRequest();

    /** Returns the network memory that the connection owns for requests. */
    long queryCapacity();

    /** Returns the bytes of replies that are not yet sent. */
    long outputBytes();

    /** Returns the network memory that the connection owns for replies. */
    long outputCapacity();

    /** Returns the bytes that the transport holds for the connection, beside its request and reply buffers. */
    long transportBytes();

    /**
     * Closes the connection without sending what waits. The client is no longer among {@link Clients} when this
     * returns.
     */
    void kill();

    /** The client's command takes long, and its event loop's other clients wait. Ends with {@link #turnGoesOn}. */
    default void turnTakesLong() {}

    default void turnGoesOn() {}

    /** Ends the client after this turn, and serves hosted sessions instead. Returns false for an unknown version. */
    default boolean hostSessions(int protocolVersion) {
        return false;
    }

    /** Continues a client that was postponed or whose command has waited, on its own loop. */
    void resume();

    /** Returns what fetches this client's values from the SSD. Only for the connection's own loop. */
    default Fetcher fetcher(SsdTier tier) {
        return tier.threads();
    }

    /** Appends bytes to the output, for MONITOR. From any thread; the bytes must not change afterwards. */
    void push(byte[] bytes);

    /** Sends a message; behind the reply if a command of the same client runs. From any thread. */
    void push(Push message);

    /** Returns the mailbox of the connection's event loop. */
    Mailbox mailbox();

    /**
     * Appends bytes outside the heap to the output, from a thread that is no event loop's.
     *
     * @param taken run when the bytes are copied or the connection is gone; the caller may reuse the memory then
     */
    void push(long address, int length, Runnable taken);

    /**
     * Appends bytes like {@link #push(long, int, Runnable)}, but may send them from where they are.
     *
     * @param taken run when the bytes are sent or copied, or the connection is gone. So it may wait for the reader
     */
    default void lend(long address, int length, Runnable taken) {
        push(address, length, taken);
    }

    /** Appends bytes outside the heap to the output. Only for a task on the connection's own loop. */
    void write(long address, int length);

    /** Runs a task on the connection's loop, between the turns of connections, unless the loop has ended. */
    void onLoop(Runnable task);

    /** Runs a task in a later turn of the connection's loop, after a delay. Only for that loop. */
    void schedule(Runnable task, long delayNs);
}
