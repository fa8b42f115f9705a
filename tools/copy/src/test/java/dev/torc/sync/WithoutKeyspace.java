package dev.torc.sync;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Stands before a server and misspells INFO's section "keyspace", so that the server seems to lack it. */
final class WithoutKeyspace implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    WithoutKeyspace(int serverPort) throws IOException {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                    Thread.startVirtualThread(() -> pass(client, server));
                    Thread.startVirtualThread(() -> pass(server, client));
                }
            } catch (IOException e) {
                // The test has closed the listener.
            }
        });
    }

    private static void pass(Socket from, Socket to) {
        byte[] buffer = new byte[64 << 10];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                String text = new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
                to.getOutputStream()
                        .write(text.replace("\nkeyspace\r", "\nkeyspacx\r").getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            // One side has closed its connection.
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
