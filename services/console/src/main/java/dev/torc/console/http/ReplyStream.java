package dev.torc.console.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** A reply's body. A short one leaves in one piece. A long one leaves as it is written, so it takes no memory. */
final class ReplyStream extends OutputStream {
    /** Replies below this length gain nothing from compression. */
    private static final int SHORT_MAX = 2_000;

    /** The JDK's server keeps a buffer of twice the longest write, as long as the connection lasts. */
    private static final int PIECE = 8 << 10;

    private static final long LENGTH_UNKNOWN = 0;
    private static final long NO_BODY = -1;

    private final HttpExchange http;
    private final int status;
    private final long length;
    private final ByteArrayOutputStream beginning = new ByteArrayOutputStream();
    private @Nullable OutputStream out;

    /** @param length of the body in bytes; 0 if it is not known yet */
    ReplyStream(HttpExchange http, int status, long length) {
        this.http = http;
        this.status = status;
        this.length = length;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        if (out == null && beginning.size() + count < SHORT_MAX) {
            beginning.write(bytes, from, count);
            return;
        }
        OutputStream to = out != null ? out : beginLong();
        for (int done = 0; done < count; done += PIECE) {
            to.write(bytes, from + done, Math.min(PIECE, count - done));
        }
    }

    private OutputStream beginLong() throws IOException {
        String accepted = http.getRequestHeaders().getFirst("Accept-Encoding");
        boolean isPacked = accepted != null && accepted.contains("gzip");
        if (isPacked) {
            http.getResponseHeaders().set("Content-Encoding", "gzip");
        }
        OutputStream body = begin(isPacked ? LENGTH_UNKNOWN : length);
        OutputStream to = isPacked ? new GZIPOutputStream(new BufferedOutputStream(body, PIECE)) : body;
        beginning.writeTo(to);
        out = to;
        return to;
    }

    private OutputStream begin(long announced) throws IOException {
        boolean isEmpty = announced == NO_BODY || http.getRequestMethod().equals("HEAD");
        http.sendResponseHeaders(status, isEmpty ? NO_BODY : announced);
        return isEmpty ? OutputStream.nullOutputStream() : http.getResponseBody();
    }

    @Override
    public void close() throws IOException {
        OutputStream to = out;
        if (to == null) {
            to = begin(beginning.size() == 0 ? NO_BODY : beginning.size());
            beginning.writeTo(to);
        }
        to.close();
    }
}
