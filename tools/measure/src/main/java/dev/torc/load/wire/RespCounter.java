package dev.torc.load.wire;

import dev.torc.protocol.client.MalformedReplyException;
import dev.torc.protocol.client.ReplyScanner;
import dev.torc.protocol.client.RespType;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/** Counts replies of RESP2 and RESP3. Pushes are skipped, since no request asked for them. */
final class RespCounter implements ReplyCounter {
    private final ReplyScanner scanner = new ReplyScanner();

    @Override
    public void scan(ByteBuffer in, ReplySink sink) throws IOException {
        long address = MemorySegment.ofBuffer(in).address();
        int length = in.remaining();
        for (int at = 0; at < length; ) {
            try {
                at += scanner.scan(address + at, length - at);
            } catch (MalformedReplyException e) {
                throw new IOException("reply stream broken: " + e.getMessage(), e);
            }
            if (scanner.isComplete() && scanner.type() != RespType.PUSH) {
                sink.reply(kind(scanner.type()), scanner.number());
            }
        }
        in.position(in.limit());
    }

    private static ReplyKind kind(RespType type) {
        return switch (type) {
            case NULL -> ReplyKind.NULL;
            case ERROR, BULK_ERROR -> ReplyKind.ERROR;
            default -> ReplyKind.VALUE;
        };
    }

    @Override
    public String lastError() {
        return scanner.lastError();
    }
}
