package dev.torc.commands.feature.interest;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Output;
import org.jspecify.annotations.Nullable;

/** A reply on its way to another event loop, whose network memory must not be shared. */
public final class ReplyCopy implements AutoCloseable {
    /** Longer replies are kept outside the heap, which is small. */
    private static final int HEAP_BYTES_MAX = 16 << 10;

    private final byte[] small;
    private final long address;
    private final long length;
    private final @Nullable NativeBuffer large;

    private ReplyCopy(byte[] small) {
        this.small = small;
        this.address = 0;
        this.length = 0;
        this.large = null;
    }

    private ReplyCopy(NativeBuffer large) {
        this.small = new byte[0];
        this.address = large.address();
        this.length = large.size();
        this.large = large;
    }

    /** Takes everything that was written to an output. */
    public static ReplyCopy of(Output output) {
        long bytes = output.pendingBytes();
        boolean isSmall = bytes <= HEAP_BYTES_MAX;
        ReplyCopy copy =
                isSmall ? new ReplyCopy(new byte[(int) bytes]) : new ReplyCopy(NativeBuffer.shared(bytes, Long.BYTES));
        long at = 0;
        while (output.pieceLength() > 0) {
            int n = output.pieceLength();
            if (isSmall) {
                Memory.copy(output.pieceAddress(), copy.small, (int) at, n);
            } else {
                Memory.copy(output.pieceAddress(), copy.address + at, n);
            }
            at += n;
            output.sent(n);
        }
        return copy;
    }

    public void writeTo(Output output) {
        output.write(small, 0, small.length);
        output.write(address, length);
    }

    @Override
    public void close() {
        if (large != null) {
            large.close();
        }
    }
}
