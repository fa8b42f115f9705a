package dev.torc.manager;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A server that answers Redis commands on a free port. */
final class FakeNode implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private final Function<List<String>, String> reply;
    private final Thread accepting;

    /** @param reply returns the reply to the words of a command, as sent over the wire, or null for none */
    FakeNode(Function<List<String>, String> reply) throws IOException {
        this.reply = reply;
        accepting = Thread.startVirtualThread(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listener.accept();
                open.add(socket);
                Thread.startVirtualThread(() -> serve(socket));
            }
        } catch (IOException closed) {
            // The port was closed.
        }
    }

    private void serve(Socket socket) {
        try {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            for (String head = in.readLine(); head != null; head = in.readLine()) {
                String[] words = new String[Integer.parseInt(head.substring(1))];
                for (int i = 0; i < words.length; i++) {
                    in.readLine();
                    words[i] = in.readLine();
                }
                String answer = reply.apply(List.of(words));
                if (answer != null) {
                    socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
                }
            }
        } catch (IOException closed) {
            // The connection was closed.
        }
    }

    @Override
    public void close() throws IOException {
        end();
    }

    /** Closes the port and all connections, as if the process had ended. */
    void end() throws IOException {
        listener.close();
        try {
            accepting.join(); // the port takes connections until this thread has left accept
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        }
        for (Socket socket : open) {
            socket.close();
        }
    }
}
