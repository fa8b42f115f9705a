package dev.torc.messaging.channels;

import dev.torc.commands.feature.pubsub.Message;
import dev.torc.links.Login;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads the messages for a subscriber in RESP2. Checks every length before it allocates memory. */
final class MessageReader {
    /** Maximum length of a channel's name or a text. PUBLISH accepts no longer ones. */
    private static final int BYTES_MAX = 64 << 20;

    /**
     * A message, or the answer to PING.
     *
     * @param message null for the answer to PING
     */
    record Received(boolean toShard, @Nullable Message message) {}

    private final InputStream in;

    MessageReader(InputStream in) {
        this.in = new BufferedInputStream(in, 1 << 16);
    }

    InputStream stream() {
        return in;
    }

    /**
     * Waits for something to read.
     *
     * @throws java.net.SocketTimeoutException if nothing comes within the socket's time-out; nothing is lost then
     */
    void await() throws IOException {
        in.mark(1);
        if (in.read() < 0) {
            throw new EOFException("the connection was closed");
        }
        in.reset();
    }

    /**
     * Reads an array of three elements: {@code message} or {@code smessage}, channel, and text. The answer to PING has
     * two elements.
     */
    Received read() throws IOException {
        int items = number('*');
        byte[] kind = bulk();
        byte[] channel = bulk();
        return new Received(kind.length > 0 && kind[0] == 's', items == 3 ? Message.of(channel, bulk()) : null);
    }

    private int number(char type) throws IOException {
        String line = Login.line(in);
        try {
            if (line.charAt(0) == type) {
                return Integer.parseInt(line.substring(1));
            }
        } catch (NumberFormatException e) {
            // The line end is checked below.
        }
        throw new IOException("no message, but " + line);
    }

    private byte[] bulk() throws IOException {
        int length = number('$');
        if (length < 0 || length > BYTES_MAX) {
            throw new IOException("a message of " + length + " bytes (expected: at most " + BYTES_MAX + ")");
        }
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the connection was closed");
        }
        in.skipNBytes(2);
        return bytes;
    }
}
