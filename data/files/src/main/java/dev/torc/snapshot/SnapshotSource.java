package dev.torc.snapshot;

import dev.torc.memory.MemoryRange;
import java.io.IOException;
import java.io.InputStream;

/** Supplies a snapshot's bytes, in order. */
@FunctionalInterface
public interface SnapshotSource {
    /**
     * Reads at least one and up to {@code room} bytes to an address.
     *
     * @return the number of bytes read, or -1 at the end
     */
    int read(long address, int room) throws IOException;

    /** Returns a source of a stream's bytes. */
    static SnapshotSource of(InputStream in) {
        byte[] piece = new byte[64 << 10];
        MemoryRange target = new MemoryRange();
        return (address, room) -> {
            int count = in.read(piece, 0, Math.min(room, piece.length));
            if (count > 0) {
                target.set(address, room).copy(piece, 0, address, count);
            }
            return count;
        };
    }

    /** Returns the total number of bytes, or 0 if it is unknown. */
    default long length() throws IOException {
        return 0;
    }
}
