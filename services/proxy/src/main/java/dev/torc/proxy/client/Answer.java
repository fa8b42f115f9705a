package dev.torc.proxy.client;

import dev.torc.protocol.reply.ErrorReply;
import java.nio.charset.StandardCharsets;

/** Writes the proxy's own short replies in the client's version of RESP. One character is one byte. */
final class Answer {
    static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);
    static final byte[] QUEUED = "+QUEUED\r\n".getBytes(StandardCharsets.US_ASCII);
    static final byte[] PONG = "+PONG\r\n".getBytes(StandardCharsets.US_ASCII);

    private final StringBuilder text = new StringBuilder();
    private final boolean resp3;

    Answer(boolean resp3) {
        this.resp3 = resp3;
    }

    /** Returns an error reply. The text begins with the error's code. */
    static byte[] error(String text) {
        String line = text.replace('\r', ' ').replace('\n', ' ');
        return ("-" + line + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    static byte[] error(ErrorReply error) {
        return error(error.text());
    }

    /** Returns a reply line of memcached's protocol. */
    static byte[] memcached(String line) {
        return (line + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    Answer bulk(String value) {
        text.append('$').append(value.length()).append("\r\n").append(value).append("\r\n");
        return this;
    }

    Answer integer(long value) {
        text.append(':').append(value).append("\r\n");
        return this;
    }

    Answer nullValue() {
        text.append(resp3 ? "_\r\n" : "$-1\r\n");
        return this;
    }

    Answer nullArray() {
        text.append(resp3 ? "_\r\n" : "*-1\r\n");
        return this;
    }

    Answer array(int count) {
        text.append('*').append(count).append("\r\n");
        return this;
    }

    Answer push(int count) {
        text.append(resp3 ? '>' : '*').append(count).append("\r\n");
        return this;
    }

    Answer map(int pairs) {
        text.append(resp3 ? '%' : '*').append(resp3 ? pairs : 2 * pairs).append("\r\n");
        return this;
    }

    /** Writes text for people. redis-cli prints it as it is. */
    Answer verbatim(String value) {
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

    byte[] bytes() {
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
