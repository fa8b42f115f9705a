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

    /** A read that any thread may complete. */
    @FunctionalInterface
    interface Read {
        /** Returns the number of bytes read, which is less than was asked for only at the source's end. */
        long complete() throws IOException;
    }

    /**
     * Moves behind the next {@code bytes} bytes. They are at the address once the returned read is complete. A source
     * that can be read at any offset leaves the work to that read, so that several threads can share it.
     */
    default Read beginRead(long address, long bytes) throws IOException {
        long done = 0;
        for (int read = 0; read >= 0 && done < bytes; done += Math.max(read, 0)) {
            read = read(address + done, (int) Math.min(bytes - done, 1 << 30));
        }
        long all = done;
        return () -> all;
    }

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
