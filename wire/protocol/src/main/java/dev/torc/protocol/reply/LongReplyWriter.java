package dev.torc.protocol.reply;

import dev.torc.memory.MemoryExhaustedException;
import java.util.function.LongConsumer;

/**
 * The state of a {@link LongReply} in an {@link Output}: its place in the stream, and its bytes that are written but
 * not sent.
 */
final class LongReplyWriter {
    /** Place of the reply in the output's stream, whose offsets do not count the bytes of long replies. */
    final long offset;

    final Output bytes;

    private final LongReply source;
    private final Reply to = new Reply(_ -> {});
    private LongConsumer onEnd = _ -> {};
    private boolean isWritten;
    private boolean isClosed;

    LongReplyWriter(LongReply source, long offset, BufferPool pool, int protocol) {
        this.source = source;
        this.offset = offset;
        this.bytes = new Output(pool);
        to.begin(bytes, protocol);
    }

    /** Writes until more than {@code waiting} bytes are unsent, or to the reply's end. */
    void writeSome(long waiting) {
        try {
            while (!isWritten && bytes.pendingBytes() <= waiting && !bytes.overflowed()) {
                isWritten = !source.writeNext(to);
            }
        } catch (MemoryExhaustedException e) {
            bytes.overflow();
        }
        if (isWritten) {
            closeSource();
        }
    }

    void whenEnded(LongConsumer listener) {
        onEnd = onEnd.andThen(listener);
    }

    boolean isUrgent() {
        return !isWritten && source.isUrgent();
    }

    private void closeSource() {
        if (!isClosed) {
            isClosed = true;
            source.close();
            onEnd.accept(bytes.sentBytes() + bytes.pendingBytes());
        }
    }

    void close() {
        closeSource();
        bytes.close();
    }
}
