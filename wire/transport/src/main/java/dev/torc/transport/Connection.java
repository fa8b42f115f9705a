package dev.torc.transport;

/**
 * A handler's view of its connection, implemented by transports. Any thread may read the addresses. All other methods
 * belong to the loop's thread.
 */
public interface Connection {
    EventLoop loop();

    SocketInfo socket();

    /**
     * Returns the peer's address as CLIENT LIST prints it: {@code 127.0.0.1:1234}, {@code [::1]:1234}, or
     * {@code /path:0} for a Unix socket.
     */
    default String remoteAddress() {
        return socket().remoteAddress();
    }

    /** Returns this server's end of the connection, in the form of {@link #remoteAddress()}. */
    default String localAddress() {
        return socket().localAddress();
    }

    /** Whether the peer is on this machine (loopback or Unix socket). Protected mode accepts only such peers. */
    default boolean isLocal() {
        return socket().local();
    }

    default boolean isUnix() {
        return socket().unix();
    }

    /** Whether the transport has room for only a few more connections of this kind. */
    default boolean isNearTransportLimit() {
        return false;
    }

    default boolean isTls() {
        return socket().tls();
    }

    /** Returns the socket's file descriptor, or -1 if the transport does not know it. For display only. */
    default int fd() {
        return socket().fd();
    }

    /**
     * Returns the memory that the transport holds for this connection: input that the handler has not taken, and output
     * that the kernel has not taken. The connection gets a turn whenever output has been taken.
     */
    default long bufferedBytes() {
        return 0;
    }

    /**
     * Closes without waiting for output. {@link ConnectionHandler#closed()} is called within this turn, once the
     * running handler method has returned. May be called for any connection of the loop, and more than once.
     */
    void closeNow();

    /**
     * Gives the connection a turn soon. Call it after output was appended outside the connection's turns, or when an
     * answer of {@code wantsRead}, {@code wantsTurn} or {@code wantsClose} has changed. Repeated calls are cheap. From
     * another thread: {@code connection.loop().execute(connection::wake)}.
     */
    void wake();

    /**
     * Lets another handler serve the next turn. The current one finishes a running turn, and is not told of the close.
     */
    default void replaceHandler(ConnectionHandler next) {
        throw new UnsupportedOperationException("only sockets can change their handler");
    }

    /**
     * Sends {@code bytes} if the socket takes them at once, for a connection that {@link HandlerFactory#open} is about
     * to refuse. Does nothing under TLS, since no handshake has taken place.
     */
    void farewell(byte[] bytes);
}
