package dev.torc.load.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** The bytes to and from a server. This class passes them on as they are, and {@link TlsChannel} encrypts them. */
public sealed class ServerChannel implements ByteChannel permits TlsChannel {
    private final SocketChannel socket;

    ServerChannel(SocketChannel socket) {
        this.socket = socket;
    }

    /** Takes a connected socket that blocks. With an engine, the first write begins with the handshake of TLS. */
    public static ServerChannel of(SocketChannel socket, @Nullable SSLEngine tls) {
        return tls == null ? new ServerChannel(socket) : new TlsChannel(socket, tls);
    }

    public final void stopBlocking() throws IOException {
        socket.configureBlocking(false);
    }

    /** Lets a selector tell when bytes have come. A read then needs room for 64 KB, so that it leaves none behind. */
    public final SelectionKey register(Selector selector, Object attachment) throws IOException {
        return socket.register(selector, SelectionKey.OP_READ, attachment);
    }

    @Override
    public int read(ByteBuffer to) throws IOException {
        return socket.read(to);
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        return socket.write(from);
    }

    /** Returns whether a write has taken bytes that the socket lacks. The next write sends them, even an empty one. */
    public boolean hasUnsent() {
        return false;
    }

    @Override
    public final boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public final void close() throws IOException {
        socket.close();
    }
}
