package dev.torc.transport;

import java.io.IOException;
import java.util.List;

/**
 * Sockets and the event loops that serve them.
 *
 * <p>Call {@link #listen} as often as needed, before or after {@link #start}; connections that arrive before the start
 * wait in the kernel. Call {@link #drain} to stop in order, {@link #close} to stop at once.
 */
public interface Transport extends AutoCloseable {
    /** Returns the transport's name for the log: {@code epoll} or {@code netty}. */
    String name();

    List<EventLoop> loops();

    /** Starts the threads of the event loops. */
    void start();

    TlsOptions tls();

    /**
     * Binds and listens.
     *
     * @throws java.net.BindException if the address is in use, forbidden or not of this machine
     * @throws AddressUnavailableException if this machine has no such address or address family: for an optional
     *     address, no error
     */
    Listener listen(Endpoint endpoint) throws IOException;

    /**
     * Lets a busy handler answer, once, the clients of all loops that are {@linkplain EventLoop#handOver handed over}.
     * Always called by the same thread, which must not be a loop's.
     *
     * @return false if no loop is handed over, or this transport does not support it
     */
    default boolean attend(BusyHandler busyHandler) {
        return false;
    }

    /** Returns how many connections are open on all loops. */
    int connections();

    /**
     * Stops in order: closes the listeners and reads no more. Every connection finishes the requests it has read,
     * delivers their replies and is closed. After {@code timeoutMs} the remaining ones are cut off. Loops go on running
     * tasks. Must not be called on a loop's thread.
     *
     * @return whether all connections ended in order
     */
    boolean drain(long timeoutMs) throws InterruptedException;

    /**
     * Closes listeners and connections, runs the tasks that are queued, and ends the loops. Must not be called on a
     * loop's thread.
     */
    @Override
    void close();
}
