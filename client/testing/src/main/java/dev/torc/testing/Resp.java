package dev.torc.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;

/** Sends commands to a local server without a client library. Each character of a command or reply is one byte. */
record Resp(int port, String password) {
    private static final int TIMEOUT_MS = 10_000;

    static String ask(int port, String command) throws IOException {
        return new Resp(port, "").ask(command);
    }

    /** @return a status or an error with its first character, a number, a text, or an array with an element per line */
    String ask(String command) throws IOException {
        return send(List.of(command.split(" ", -1)));
    }

    static String require(int port, String command) throws IOException {
        return new Resp(port, "").require(command);
    }

    String require(String command) throws IOException {
        return require(List.of(command.split(" ", -1)));
    }

    /** Like {@link #ask}, but throws if the reply is an error. */
    String require(List<String> command) throws IOException {
        String reply = send(command);
        if (reply.startsWith("-")) {
            throw new IOException(command.get(0) + ": " + reply);
        }
        return reply;
    }

    private String send(List<String> command) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            InputStream in = new BufferedInputStream(socket.getInputStream());
            if (!password.isEmpty()) {
                write(socket, List.of("AUTH", new String(password.getBytes(UTF_8), ISO_8859_1)));
                reply(in); // if a failure matters, the command reports NOAUTH
            }
            write(socket, command);
            return reply(in);
        }
    }

    private static void write(Socket socket, List<String> command) throws IOException {
        StringBuilder request = new StringBuilder("*" + command.size() + "\r\n");
        command.forEach(word -> request.append("$" + word.length() + "\r\n" + word + "\r\n"));
        socket.getOutputStream().write(request.toString().getBytes(ISO_8859_1));
    }

    private static String reply(InputStream in) throws IOException {
        String line = line(in);
        if (!line.matches("[$*]\\d+")) {
            return line;
        }
        int length = Integer.parseInt(line.substring(1));
        if (line.startsWith("$")) {
            return new String(in.readNBytes(length), ISO_8859_1) + line(in);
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
