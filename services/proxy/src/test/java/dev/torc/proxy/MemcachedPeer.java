package dev.torc.proxy;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Random;

/** A client of memcached's protocol that returns replies as text. */
final class MemcachedPeer implements AutoCloseable {
    private static final int TIMEOUT_MS = 60_000;

    private final Socket socket;
    private final InputStream in;

    MemcachedPeer(int port) {
        try {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MS);
            in = new BufferedInputStream(socket.getInputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void send(String requests) {
        try {
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends text in a few pieces of random length. */
    void send(String requests, Random cuts) {
        int from = 0;
        while (from < requests.length()) {
            int to = Math.min(requests.length(), from + 1 + cuts.nextInt(1 + requests.length() / 2));
            send(requests.substring(from, to));
            Thread.yield();
            from = to;
        }
    }

    /** Sends requests and returns all their replies. */
    String ask(String requests) {
        send(requests + "mn\r\n");
        return untilNoop();
    }

    /** Returns everything up to the reply to {@code mn}. */
    String untilNoop() {
        StringBuilder text = new StringBuilder();
        for (String reply = reply(); !reply.equals("MN\r\n"); reply = reply()) {
            text.append(reply);
        }
        return text.toString();
    }

    /** Returns the next reply: one line, or values with their data. */
    String reply() {
        try {
            StringBuilder text = new StringBuilder();
            while (true) {
                String line = line();
                text.append(line);
                String[] words = line.trim().split(" ");
                if (words[0].equals("VALUE") || words[0].equals("VA")) {
                    int length = Integer.parseInt(words[words[0].equals("VA") ? 1 : 3]);
                    text.append(new String(in.readNBytes(length + 2), StandardCharsets.ISO_8859_1));
                }
                if (!words[0].equals("VALUE")) {
                    return text.toString();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        int c;
        do {
            c = in.read();
            if (c < 0) {
                throw new EOFException("closed after '" + line + "'");
            }
            line.append((char) c);
        } while (c != '\n');
        return line.toString();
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
