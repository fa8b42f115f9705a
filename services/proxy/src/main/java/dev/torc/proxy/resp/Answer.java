package dev.torc.proxy.resp;

import dev.torc.protocol.reply.ErrorReply;
import java.nio.charset.StandardCharsets;

/** Writes the proxy's own short replies in the client's version of RESP. One character is one byte. */
public final class Answer {
    public static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);
    public static final byte[] QUEUED = "+QUEUED\r\n".getBytes(StandardCharsets.US_ASCII);
    public static final byte[] PONG = "+PONG\r\n".getBytes(StandardCharsets.US_ASCII);

    private final StringBuilder text = new StringBuilder();
    private final boolean resp3;

    public Answer(boolean resp3) {
        this.resp3 = resp3;
    }

    /** Returns an error reply. The text begins with the error's code. */
    public static byte[] error(String text) {
        String line = text.replace('\r', ' ').replace('\n', ' ');
        return ("-" + line + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    public static byte[] error(ErrorReply error) {
        return error(error.text());
    }

    /** Returns a reply line of memcached's protocol. */
    public static byte[] memcached(String line) {
        return (line + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    public Answer bulk(String value) {
        text.append('$').append(value.length()).append("\r\n").append(value).append("\r\n");
        return this;
    }

    public Answer integer(long value) {
        text.append(':').append(value).append("\r\n");
        return this;
    }

    public Answer nullValue() {
        text.append(resp3 ? "_\r\n" : "$-1\r\n");
        return this;
    }

    public Answer nullArray() {
        text.append(resp3 ? "_\r\n" : "*-1\r\n");
        return this;
    }

    public Answer array(int count) {
        text.append('*').append(count).append("\r\n");
        return this;
    }

    public Answer set(int count) {
        text.append(resp3 ? '~' : '*').append(count).append("\r\n");
        return this;
    }

    public Answer push(int count) {
        text.append(resp3 ? '>' : '*').append(count).append("\r\n");
        return this;
    }

    public Answer map(int pairs) {
        text.append(resp3 ? '%' : '*').append(resp3 ? pairs : 2 * pairs).append("\r\n");
        return this;
    }

    /** Writes text for people. redis-cli prints it as it is. */
    public Answer verbatim(String value) {
        if (resp3) {
            text.append('=')
                    .append(value.length() + 4)
                    .append("\r\ntxt:")
                    .append(value)
                    .append("\r\n");
            return this;
        }
        return bulk(value);
    }

    public byte[] bytes() {
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
