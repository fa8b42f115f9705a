package dev.torc.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;

/** One question to a server of this machine, without a client library. */
final class Resp {
    private static final int TIMEOUT_MS = 10_000;

    private Resp() {}

    /** @return a status or an error with its first character, a number, a text, or an array with an element per line */
    static String ask(int port, String command) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
            return reply(new BufferedInputStream(socket.getInputStream()));
        }
    }

    /** Like {@link #ask}, but throws if the reply is an error. */
    static String require(int port, String command) throws IOException {
        String reply = ask(port, command);
        if (reply.startsWith("-")) {
            throw new IOException(command + ": " + reply);
        }
        return reply;
    }

    private static String reply(InputStream in) throws IOException {
        String line = line(in);
        if (!line.matches("[$*]\\d+")) {
            return line;
        }
        int length = Integer.parseInt(line.substring(1));
        if (line.startsWith("$")) {
            return new String(in.readNBytes(length), UTF_8) + line(in);
        }
        StringBuilder elements = new StringBuilder();
        for (int i = 0; i < length; i++) {
            elements.append(reply(in)).append('\n');
        }
        return elements.toString();
    }

    private static String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = in.read(); b != '\r'; b = in.read()) {
            if (b < 0) {
                throw new EOFException("The server has closed the connection");
            }
            line.write(b);
        }
        in.read(); // the line feed
        return line.toString(UTF_8);
    }
}
