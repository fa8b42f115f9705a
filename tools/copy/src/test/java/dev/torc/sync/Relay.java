package dev.torc.sync;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** Stands before a server. A test can change the requests, or put another server at this address. */
final class Relay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> links = new CopyOnWriteArrayList<>();
    private volatile UnaryOperator<String> requests = text -> text;
    private int serverPort;

    Relay(int firstPort) throws IOException {
        serverPort = firstPort;
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    link(listener.accept());
                }
            } catch (IOException e) {
                // The test has closed the listener.
            }
        });
    }

    private synchronized void link(Socket client) throws IOException {
        Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        links.add(server);
        Thread.startVirtualThread(() -> pass(client, server, text -> requests.apply(text)));
        Thread.startVirtualThread(() -> pass(server, client, text -> text));
    }

    private static void pass(Socket from, Socket to, UnaryOperator<String> change) {
        byte[] buffer = new byte[64 << 10];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                String text = change.apply(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
                to.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            // One side has closed its connection.
        }
    }

    void changeRequests(UnaryOperator<String> change) {
        requests = change;
    }

    /** Breaks all connections, and leads new ones to another server. */
    synchronized void failOver(int port) {
        serverPort = port;
        for (Socket link : links) {
            try {
                link.close();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
