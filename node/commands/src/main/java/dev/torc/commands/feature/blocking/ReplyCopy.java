package dev.torc.commands.feature.blocking;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Output;
import org.jspecify.annotations.Nullable;

/** A reply on its way to another event loop, whose network memory must not be shared. */
public final class ReplyCopy implements AutoCloseable {
    /** Longer replies are kept outside the heap, which is small. */
    private static final int HEAP_BYTES_MAX = 16 << 10;

    private final byte[] small;
    private final @Nullable NativeBuffer large;

    private ReplyCopy(long bytes) {
        large = bytes > HEAP_BYTES_MAX ? NativeBuffer.shared(bytes, Long.BYTES) : null;
        small = new byte[large == null ? (int) bytes : 0];
    }

    /** Takes everything that was written to an output. */
    public static ReplyCopy of(Output output) {
        ReplyCopy copy = new ReplyCopy(output.pendingBytes());
        long at = 0;
        while (output.pieceLength() > 0) {
            int n = output.pieceLength();
            if (copy.large == null) {
                Memory.copy(output.pieceAddress(), copy.small, (int) at, n);
            } else {
                Memory.copy(output.pieceAddress(), copy.large.address() + at, n);
            }
            at += n;
            output.sent(n);
        }
        return copy;
    }

    public void writeTo(Output output) {
        output.write(small, 0, small.length);
        if (large != null) {
            output.write(large.address(), large.size());
        }
    }

    @Override
    public void close() {
        if (large != null) {
            large.close();
        }
    }
}
