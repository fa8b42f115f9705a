package dev.torc.server;

import dev.torc.transport.ClientSockets;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** A blocking client in RESP2. */
public final class TestClient implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;

    /** The elements of arrays whose header was read. */
    private long unreadElements;

    public TestClient(int port) throws IOException {
        this(port, null);
    }

    /** @param tls null for a plain connection */
    public TestClient(int port, @Nullable SSLSocketFactory tls) throws IOException {
        socket = ClientSockets.connect("127.0.0.1", port, tls, 60_000, 60_000);
        in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
    }

    public void send(String text) throws IOException {
        send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Sends text for which the server may close the connection before all of it is sent. */
    void sendUnlessClosed(String text) {
        try {
            send(text);
        } catch (IOException _) {
            // The next read finds the end of the connection.
        }
    }

    /** Closes the sending side; replies can still be read. */
    public void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** Sends an inline command and returns its reply, or an array's header. Skips the rest of the previous reply. */
    public String ask(String command) throws IOException {
        while (unreadElements > 0) {
            reply();
        }
        send(command + "\r\n");
        return reply();
    }

    /** Returns a field of INFO, or {@code none}. */
    public String info(String field) throws IOException {
        return ask("info")
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1).strip())
                .findFirst()
                .orElse("none");
    }

    /** Reads the next reply: a bulk's text, or its line with its type. */
    public String reply() throws IOException {
        String line = line();
        unreadElements = Math.max(0, unreadElements - 1);
        if (line.charAt(0) == '*') {
            unreadElements += Math.max(0, Long.parseLong(line.substring(1)));
        }
        if (line.charAt(0) != '$' || line.equals("$-1")) {
            return line;
        }
        int length = Integer.parseInt(line.substring(1));
        byte[] bulk = in.readNBytes(length + 2);
        if (bulk.length < length + 2) {
            throw new EOFException();
        }
        return new String(bulk, 0, length, StandardCharsets.ISO_8859_1);
    }

    String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int b;
        while ((b = in.read()) != '\n') {
            if (b < 0) {
                throw new EOFException();
            }
            line.write(b);
        }
        return line.toString(StandardCharsets.ISO_8859_1).stripTrailing();
    }

    /** Waits for the connection to end, and returns how many bytes came before. */
    public long bytesToTheEnd() {
        long bytes = 0;
        try {
            while (in.read() >= 0) {
                bytes++;
            }
        } catch (java.net.SocketTimeoutException e) {
            throw new AssertionError("the connection is still open", e);
        } catch (IOException e) {
            return bytes; // reset: an end too
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
