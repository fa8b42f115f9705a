package dev.torc.snapshot;

import dev.torc.store.Cut;
import org.jspecify.annotations.Nullable;

/**
 * A piece of a snapshot on its way to the file. It has {@value #BYTES} bytes of memory, and may name one large entry
 * that follows them in the file. {@link Copies} use the same blocks as their memory.
 */
final class Block {
    static final int BYTES = 256 << 10;

    final long address;

    /** Bytes written so far. */
    int used;

    /**
     * The entry whose key and value follow the used bytes in the file, or null. They are written from where they lie in
     * memory.
     */
    Cut.@Nullable Large large;

    /** An entry that follows the used bytes, as a SET, or null. It is small, but its RDB form exceeds a block. */
    byte @Nullable [] expanding;

    /** The {@link dev.torc.store.AccessHistory} of {@link #large}. */
    int largeHistory;

    /** Whether a {@link BlockFinisher} has set the two fields below. */
    boolean isFinished;

    /** Number of bytes before compression; 0 if the block as a whole is not compressed. */
    int plain;

    /** Checksum of the used bytes, of the kind that the file has. */
    long sum;

    Block(long address) {
        this.address = address;
    }

    int room() {
        return BYTES - used;
    }
}
