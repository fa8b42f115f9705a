package dev.torc.transport;

import dev.torc.transport.peer.PeerTls;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;

/** One thread that serves its share of the connections, in turns. */
public interface EventLoop extends Executor {
    /** Returns the loop's number, from 0. */
    int index();

    /** Whether the calling thread is this loop's thread. */
    boolean inLoop();

    /**
     * Returns {@link System#nanoTime()} at the start of the running turn, after the wait for input. Loop thread only.
     */
    long turnStartNs();

    /**
     * Runs {@code task} on the loop's thread, after the turns of the ready connections. Any thread may call it.
     * Exceptions of a task are logged.
     *
     * @throws java.util.concurrent.RejectedExecutionException if the loop has ended
     */
    @Override
    void execute(Runnable task);

    /**
     * Runs {@code task} in a later turn, about {@code delayNs} from now, unless the loop ends before. Loop thread only.
     */
    void schedule(Runnable task, long delayNs);

    /**
     * Runs housekeeping soon, before it is due. Any thread may call it.
     *
     * @throws java.util.concurrent.RejectedExecutionException if the loop has ended
     */
    void hurryHousekeeping();

    /**
     * Returns an event descriptor by which the kernel can wake this loop, or -1 if the transport has none. Loop thread
     * only.
     *
     * @param whenSignalled runs on the loop after each signal, and at other times too. It replaces an earlier one
     */
    default int signalDescriptor(Runnable whenSignalled) {
        return -1;
    }

    /**
     * Announces that the running turn takes long. From now on {@link Transport#attend} answers the loop's other
     * clients. Only the loop's thread may call it, and must call {@link #takeBack} before the turn ends.
     */
    default void handOver() {}

    /** Ends {@link #handOver}. */
    default void takeBack() {}

    /**
     * Opens a connection to another server on this loop. Only the loop's thread may call it. The handler is requested
     * at once, before the peer has answered, and its output waits until then. If the peer cannot be reached, the
     * handler is told that the connection is closed.
     *
     * <p>Such connections do not count as clients: {@link Transport#drain} leaves them open, so that replies can still
     * arrive.
     *
     * <p>Closing such a connection resets it. Otherwise the system would go on sending into a silent network, and a
     * write that was given up could arrive a minute later, after newer ones.
     *
     * @param tls whether to begin with a TLS handshake, configured by {@link TlsOptions#connectWith}
     * @param peers may use the cluster's key instead
     */
    void connect(InetSocketAddress address, boolean tls, PeerTls peers, HandlerFactory handlers);
}
