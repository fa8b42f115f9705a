package dev.torc.protocol.client;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads values of RESP2 and RESP3 from a stream. A value's memory is limited, whatever lengths the server announces.
 */
final class ReplyReader {
    private static final int LINE_MAX = 64 << 10;
    private static final int DEPTH_MAX = 32;

    /** Estimated memory of a value object, without its bytes. */
    private static final int VALUE_BYTES = 64;

    private final InputStream in;
    private final long bytesMax;
    private long bytesLeft;
    private ReplyMemory memory = ReplyMemory.UNCOUNTED;
    private final byte[] line = new byte[LINE_MAX];
    private int lineLength;

    /** @param in a buffered stream, since it is read byte by byte */
    ReplyReader(InputStream in, long bytesMax) {
        this.in = in;
        this.bytesMax = bytesMax;
    }

    void countIn(ReplyMemory counted) {
        memory = counted;
    }

    /** Reads the value that begins with {@code first}. Attributes before it are dropped. */
    RespValue read(int first) throws IOException {
        bytesLeft = bytesMax;
        return read(first, 0);
    }

    /** Reads up to the next line's end, and returns the line as text. */
    String line() throws IOException {
        readLine();
        return new String(line, 0, lineLength, StandardCharsets.UTF_8);
    }

    private RespValue read(int first, int depth) throws IOException {
        RespType type = RespType.of(first);
        if (type == null) {
            throw new MalformedReplyException(String.format("it does not speak Redis's protocol: byte 0x%02x", first));
        }
        if (depth > DEPTH_MAX) {
            throw new MalformedReplyException("a reply that is nested more than " + DEPTH_MAX + " deep");
        }
        readLine();
        take(VALUE_BYTES);
        if (type.hasBody()) {
            long length = number();
            return length < 0 ? RespValue.NULL : RespValue.of(type, body(length));
        }
        if (type.hasItems()) {
            long count = number();
            if (count < 0) {
                return RespValue.NULL;
            }
            List<RespValue> items = items(count * type.itemsPerCount(), depth);
            return type == RespType.ATTRIBUTE ? read(next(), depth + 1) : RespValue.of(type, items);
        }
        take(lineLength);
        return type == RespType.NULL ? RespValue.NULL : RespValue.of(type, Arrays.copyOf(line, lineLength));
    }

    private List<RespValue> items(long count, int depth) throws IOException {
        if (count > bytesLeft / VALUE_BYTES) {
            throw tooLong();
        }
        List<RespValue> items = new ArrayList<>((int) Math.min(count, 1024));
        for (long i = 0; i < count; i++) {
            items.add(read(next(), depth + 1));
        }
        return items;
    }

    private byte[] body(long length) throws IOException {
        take(length);
        byte[] bytes = in.readNBytes((int) length); // allocates as the bytes arrive, not by the announced length
        if (bytes.length < length) {
            throw closed();
        }
        if (next() != '\r' || next() != '\n') {
            throw new MalformedReplyException("a string that does not end where its length says");
        }
        return bytes;
    }

    private void readLine() throws IOException {
        lineLength = 0;
        for (int c = next(); c != '\n'; c = next()) {
            if (lineLength == LINE_MAX) {
                throw new MalformedReplyException("a line of more than " + LINE_MAX + " bytes");
            }
            line[lineLength++] = (byte) c;
        }
        if (lineLength == 0 || line[--lineLength] != '\r') {
            throw new MalformedReplyException("a line that does not end in CR LF");
        }
    }

    /** Returns the length or count in the line that was read last; -1 means null. */
    private long number() throws IOException {
        String text = new String(line, 0, lineLength, StandardCharsets.ISO_8859_1);
        try {
            long number = Long.parseLong(text);
            if (number >= -1 && number <= Integer.MAX_VALUE - 8) {
                return number;
            }
        } catch (NumberFormatException e) {
            // The check below refuses the value.
        }
        throw new MalformedReplyException("a reply of length '" + text + "'");
    }

    private void take(long bytes) throws IOException {
        if (bytes > bytesLeft) {
            throw tooLong();
        }
        memory.take(bytes);
        bytesLeft -= bytes;
    }

    private MalformedReplyException tooLong() {
        return new MalformedReplyException("a reply that takes more than " + bytesMax + " bytes of memory");
    }

    private int next() throws IOException {
        int b = in.read();
        if (b < 0) {
            throw closed();
        }
        return b;
    }

    static EOFException closed() {
        return new EOFException("it closed the connection");
    }
}
