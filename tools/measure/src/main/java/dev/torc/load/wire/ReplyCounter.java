package dev.torc.load.wire;

import dev.torc.protocol.client.MalformedReplyException;
import dev.torc.protocol.client.ReplyEnds;
import dev.torc.protocol.client.RespType;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/** Counts the replies of one connection. Pushes are skipped, since no request asked for them. */
public record ReplyCounter(ReplyEnds scanner) {
    /** Gets each complete reply, in the order of the requests. */
    @FunctionalInterface
    public interface Sink {
        /** @throws IOException if there is no request for the reply */
        void reply(RespType type) throws IOException;
    }

    /**
     * Scans all of {@code in} and reports each reply that ends there.
     *
     * @param in a direct buffer
     * @throws IOException if the bytes are not valid replies; the connection must not be used any more
     */
    public void scan(ByteBuffer in, Sink sink) throws IOException {
        long address = MemorySegment.ofBuffer(in).address();
        int length = in.remaining();
        for (int at = 0; at < length; ) {
            try {
                at += scanner.scan(address + at, length - at);
            } catch (MalformedReplyException e) {
                throw new IOException("reply stream broken: " + e.getMessage(), e);
            }
            if (scanner.isComplete() && scanner.type() != RespType.PUSH) {
                sink.reply(scanner.type());
            }
        }
        in.position(in.limit());
    }

    /** Returns the beginning of the latest error reply, or an empty string. */
    public String lastError() {
        return scanner.lastError();
    }
}
