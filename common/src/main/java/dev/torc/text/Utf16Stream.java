package dev.torc.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;

/** Turns UTF-16 into UTF-8. It counts lines to say where the text is damaged, which the JDK's readers cannot. */
final class Utf16Stream extends InputStream {
    private static final int BUFFER_BYTES = 8_192;

    private final String name;
    private final InputStream in;
    private final CharsetDecoder decoder;
    private final ByteBuffer undecoded = ByteBuffer.allocate(BUFFER_BYTES);
    private final CharBuffer decoded = CharBuffer.allocate(BUFFER_BYTES);
    private ByteBuffer ready = ByteBuffer.allocate(0);
    private long line = 1;
    private boolean ended;

    Utf16Stream(String name, InputStream in, Charset charset) {
        this.name = name;
        this.in = in;
        decoder = charset.newDecoder();
    }

    @Override
    public int read() throws IOException {
        return fill() ? ready.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, ready.remaining());
        ready.get(to, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        while (!ready.hasRemaining() && !ended) {
            int count = in.read(undecoded.array(), undecoded.position(), undecoded.remaining());
            ended = count < 0;
            undecoded.position(undecoded.position() + Math.max(0, count)).flip();
            boolean damaged = decoder.decode(undecoded, decoded.clear(), ended).isError();
            undecoded.compact();
            line += decoded.flip().chars().filter(c -> c == '\n').count();
            if (damaged) {
                throw new UnreadableTextException(
                        name, line, "half a character of UTF-16 (expected: one encoding; save the file as UTF-8)");
            }
            ready = UTF_8.encode(decoded);
        }
        return ready.hasRemaining();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
