package dev.torc.peers;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/** A plain connection that sends bytes and reads replies. The end of the connection is returned as a reply, too. */
public final class RespConnection implements AutoCloseable {
    private static final int REPLY_TIMEOUT_MS = 60_000;

    private final Socket socket = new Socket();
    private final int timeoutMs;
    private final InputStream in;
    private final RespReader reader;

    public RespConnection(String host, int port) throws IOException {
        this(host, port, REPLY_TIMEOUT_MS);
    }

    /** @param timeoutMs limit for connecting and for each reply */
    public RespConnection(String host, int port, int timeoutMs) throws IOException {
        this.timeoutMs = timeoutMs;
        socket.connect(new InetSocketAddress(host, port), timeoutMs);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(timeoutMs);
        in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
        reader = new RespReader(in);
    }

    /** Appends a command in RESP, as clients send it. */
    public static void encode(List<String> words, StringBuilder out) {
        out.append('*').append(words.size()).append("\r\n");
        for (String word : words) {
            out.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
    }

    public RespReply call(String... words) {
        StringBuilder out = new StringBuilder();
        encode(List.of(words), out);
        send(out.toString());
        return read();
    }

    /** Writes all requests at once, then reads their replies. */
    public List<RespReply> callAll(List<List<String>> requests) {
        StringBuilder out = new StringBuilder();
        requests.forEach(words -> encode(words, out));
        send(out.toString());
        List<RespReply> replies = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            replies.add(read());
        }
        return replies;
    }

    /** Sends a command like {@link #call}, but fails if the reply is an error. */
    public RespReply expect(String... words) {
        RespReply reply = call(words);
        if (reply.isError() || reply.kind() == RespReply.CLOSED) {
            throw new IllegalStateException(String.join(" ", words) + ": " + reply);
        }
        return reply;
    }

    /** Sends text as bytes. Does nothing if the server has closed the connection. */
    public void send(String bytes) {
        try {
            socket.getOutputStream().write(RespReply.bytes(bytes));
        } catch (SocketException _) {
            // The next read returns the end of the connection.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Waits for a reply. Returns {@link RespReply#END} if the server has closed the connection. After an invalid reply,
     * the connection counts as closed.
     */
    public RespReply read() {
        try {
            return reader.next();
        } catch (EOFException | SocketException _) {
            return RespReply.END;
        } catch (SocketTimeoutException _) {
            close();
            return RespReply.line(RespReply.BROKEN, "no reply within " + timeoutMs + " ms");
        } catch (RespReader.MalformedReply | NumberFormatException e) {
            close();
            return RespReply.line(RespReply.BROKEN, "malformed: " + e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the first byte of a reply, or the end of the connection, has arrived. */
    public boolean hasInput() {
        try {
            if (in.available() > 0) {
                return true;
            }
            socket.setSoTimeout(1);
            in.mark(1);
            in.read();
            in.reset();
            return true;
        } catch (SocketTimeoutException _) {
            return false;
        } catch (IOException _) {
            return true;
        } finally {
            try {
                socket.setSoTimeout(timeoutMs);
            } catch (SocketException _) {
                // The connection is closed.
            }
        }
    }

    /**
     * Returns all bytes until the server sends nothing for a while or closes the connection. In the latter case an end
     * mark follows.
     */
    public String readUntilQuiet(int quietMs) {
        StringBuilder out = new StringBuilder();
        try {
            socket.setSoTimeout(quietMs);
            int b;
            while ((b = in.read()) >= 0) {
                out.append((char) b);
            }
            out.append(RespReply.END.wire());
        } catch (SocketTimeoutException _) {
            // The server was silent for the given time.
        } catch (SocketException _) {
            out.append(RespReply.END.wire());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            socket.setSoTimeout(timeoutMs);
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString();
    }

    /** Returns the server's port. */
    public int port() {
        return socket.getPort();
    }

    public Socket socket() {
        return socket;
    }

    /**
     * Returns the stream of incoming bytes, for tests that look at them. Do not call {@link #read} while a reply is
     * read only in part.
     */
    public InputStream input() {
        return in;
    }

    public String localAddress() {
        return socket.getLocalAddress().getHostAddress() + ":" + socket.getLocalPort();
    }

    public String remoteAddress() {
        return socket.getInetAddress().getHostAddress() + ":" + socket.getPort();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
