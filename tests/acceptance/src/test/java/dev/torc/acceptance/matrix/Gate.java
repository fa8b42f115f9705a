package dev.torc.acceptance.matrix;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * A port in front of a server. The server's bytes wait there until a listener has seen their count. So what the
 * listener does happens in the middle of a copy, however fast the machine is.
 */
final class Gate implements AutoCloseable {
    private static final int BUFFER = 64 << 10;

    private final ServerSocket entrance = new ServerSocket(0, 0, InetAddress.getByName(Server.HOST));
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicLong passed = new AtomicLong();

    /** @param listener gets the bytes that the server has sent so far, on all connections together */
    Gate(Server server, LongConsumer listener) throws IOException {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    Socket outer = entrance.accept();
                    Socket inner = new Socket();
                    sockets.addAll(List.of(outer, inner));
                    inner.setReceiveBufferSize(BUFFER);
                    inner.connect(new InetSocketAddress(Server.HOST, server.port));
                    forward(outer, inner, _ -> {});
                    forward(inner, outer, bytes -> listener.accept(passed.addAndGet(bytes)));
                }
            } catch (IOException _) {
                // The gate or the server is closed.
            }
        });
    }

    private static void forward(Socket from, Socket to, LongConsumer counter) throws IOException {
        to.setTcpNoDelay(true);
        Thread.ofPlatform().daemon().start(() -> {
            try (from;
                    to) {
                byte[] buffer = new byte[BUFFER];
                int count;
                while ((count = from.getInputStream().read(buffer)) > 0) {
                    counter.accept(count);
                    to.getOutputStream().write(buffer, 0, count);
                }
            } catch (IOException _) {
                // One side has gone, and the other one sees its connection end.
            }
        });
    }

    int port() {
        return entrance.getLocalPort();
    }

    String address() {
        return Server.HOST + ":" + port();
    }

    @Override
    public void close() throws IOException {
        entrance.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
