package dev.torc.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A server of which a test writes the replies. */
final class FakeNode implements Closeable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    /** Takes connections, but answers nothing. */
    volatile boolean hangs;

    /** Connections whose requests do not arrive, as while TCP waits to send them again. */
    private final Set<Socket> silent = ConcurrentHashMap.newKeySet();

    /** Number of connections that the client has reset. */
    final AtomicInteger resets = new AtomicInteger();

    /** @param replies as bytes of the protocol, by a command with its arguments */
    FakeNode(Function<String, String> replies) throws IOException {
        inBackground(() -> {
            try {
                while (true) {
                    Socket connection = listener.accept();
                    connections.add(connection);
                    inBackground(() -> serve(connection, replies));
                }
            } catch (IOException e) {
                // Closed.
            }
        });
    }

    private static void inBackground(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return listener.getLocalPort();
    }

    private void serve(Socket connection, Function<String, String> replies) {
        try (connection) {
            BufferedReader in = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
            for (String head = in.readLine(); head != null; head = in.readLine()) {
                StringBuilder command = new StringBuilder();
                for (int i = Integer.parseInt(head.substring(1)); i > 0; i--) {
                    in.readLine(); // the length: no argument of the tests has a line break
                    command.append(in.readLine()).append(i == 1 ? "" : " ");
                }
                if (silent.contains(connection)) {
                    continue;
                }
                String reply = command.toString().startsWith("HELLO")
                        ? "%1\r\n+proto\r\n:3\r\n"
                        : replies.apply(command.toString());
                if (!hangs) {
                    connection.getOutputStream().write(reply.getBytes(UTF_8));
                }
            }
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("reset")) {
                resets.incrementAndGet();
            }
        }
    }

    /** Lets the open connections stay silent for ever. New ones work. */
    void silenceConnections() {
        silent.addAll(connections);
    }

    void breakConnections() {
        connections.forEach(connection -> {
            try {
                connection.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        connections.clear();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        breakConnections();
    }
}
