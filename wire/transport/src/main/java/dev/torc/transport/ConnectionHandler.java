package dev.torc.transport;

import java.security.cert.X509Certificate;

/**
 * Handles one connection's bytes. The transport calls it, always on the thread of the connection's loop. Handlers know
 * no sockets. The package's description has the order of the calls.
 *
 * <p>An exception thrown from any method is logged and closes the connection. The loop goes on.
 */
public interface ConnectionHandler {
    /**
     * Tells the certificate that a client has proved to be its own, before its first input. While the loop is held up,
     * its {@link BusyHandler}'s thread calls this.
     */
    default void identified(X509Certificate certificate) {}

    /**
     * Returns where the next input is to be written: a buffer shared by the loop's connections, or the connection's own
     * while a request is incomplete. Valid until the next call to any handler of this loop.
     */
    long readAddress();

    /** Returns how many bytes fit at {@link #readAddress()}; never 0 while {@link #wantsRead()}. */
    int readCapacity();

    /**
     * Executes the complete requests, within the turn's budget. Called after {@code bytes} (at least 1) were written to
     * {@link #readAddress()}.
     */
    void received(int bytes);

    /**
     * Whether the next turn is to call {@link #turn()} without new input, because complete requests are still buffered.
     * The connection is not read meanwhile. False while too many replies are unsent; the transport asks again once they
     * are sent.
     */
    boolean wantsTurn();

    /** Goes on executing buffered requests, within the turn's budget. */
    void turn();

    /**
     * Whether the connection may be read. False is back-pressure: nothing is read until this is true again. Asked at
     * the end of each of the connection's turns.
     */
    boolean wantsRead();

    /** Whether to close the connection once the output is sent. From then on nothing is read or executed. */
    boolean wantsClose();

    /**
     * Whether a reply is still to come although no output is waiting and no turn is wanted, for example because it
     * waits for the disk. The connection is then kept open. Asked only when nothing more is read: the peer has ended
     * its side (half close), or the server stops in order. Call {@link Connection#wake()} when the reply is there.
     *
     * @param ended whether the peer has ended its side, and so may be gone
     */
    default boolean owesReply(boolean ended) {
        return false;
    }

    /**
     * Whether to finish the received requests of a peer that has reset the connection, as one does by closing it with
     * replies unread. If so, the transport treats the reset as a half close, and discards the output. Asked repeatedly.
     */
    default boolean outlivesPeer() {
        return false;
    }

    /**
     * Returns the address of the first contiguous piece of output. Valid until the next call to any handler of this
     * loop.
     */
    long outputAddress();

    /** Returns the length in bytes of the piece at {@link #outputAddress()}, or 0 if no output is waiting. */
    int outputLength();

    /** Whether output is waiting. Unlike {@link #outputLength()}, it may be called after {@link #flushed()}. */
    default boolean hasOutput() {
        return outputLength() > 0;
    }

    /**
     * Called before a graceful close that the handler has not asked for. Returns whether it has added output to send
     * first.
     */
    default boolean addTrailer() {
        return false;
    }

    /**
     * Tells that the transport has taken the first {@code bytes} of the output (at least 1, at most
     * {@link #outputLength()}). The kernel has them, or the transport's own bounded buffer if it encrypts.
     */
    void sent(int bytes);

    /**
     * Moves unsent output out of memory that the loop's connections share. Called after the send attempts of each turn,
     * even if nothing was to be sent.
     */
    void flushed();

    /**
     * Frees everything, because the connection is closed. Called exactly once, as the last call, never from within
     * another.
     */
    void closed();
}
