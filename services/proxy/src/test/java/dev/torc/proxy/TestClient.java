package dev.torc.proxy;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A client that returns replies as they were sent, but with a blank for each line end: {@code "+OK "} or {@code "*1 $1
 * a "}.
 */
final class TestClient implements AutoCloseable {
    private static final int TIMEOUT_MS = 60_000;

    private final RespConnection connection;
    private final StringBuilder queued = new StringBuilder();

    TestClient(int port) {
        try {
            connection = new RespConnection("127.0.0.1", port, TIMEOUT_MS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Socket socket() {
        return connection.socket();
    }

    /** Sends one command and returns its reply. */
    String ask(String... words) {
        queue(words);
        return reply();
    }

    /** Sends a command whose words are separated by blanks, and returns its reply. */
    String say(String line) {
        return ask(line.split(" ", -1));
    }

    void queue(String... words) {
        RespConnection.encode(List.of(words), queued);
    }

    static byte[] encoded(String... words) {
        StringBuilder request = new StringBuilder();
        RespConnection.encode(List.of(words), request);
        return request.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    void flush() {
        connection.send(queued.toString());
        queued.setLength(0);
    }

    /** Sends all queued commands and returns the next reply. */
    String reply() {
        flush();
        RespReply reply = connection.read();
        if (reply.kind() == RespReply.CLOSED || reply.kind() == RespReply.BROKEN) {
            throw new UncheckedIOException(new IOException(reply.toString()));
        }
        StringBuilder text = new StringBuilder();
        show(reply, text);
        return text.toString();
    }

    private static void show(RespReply reply, StringBuilder text) {
        switch (reply.kind()) {
            case '$', '=', '!' ->
                text.append(reply.kind())
                        .append(reply.text().length())
                        .append(' ')
                        .append(reply.text())
                        .append(' ');
            case '*', '%', '~', '>' -> {
                int count = reply.items().size() / (reply.kind() == '%' ? 2 : 1);
                text.append(reply.kind()).append(count).append(' ');
                reply.items().forEach(item -> show(item, text));
            }
            default -> text.append(reply.wire().replace("\r\n", " "));
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
