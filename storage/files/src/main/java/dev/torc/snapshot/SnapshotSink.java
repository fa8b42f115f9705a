package dev.torc.snapshot;

import dev.torc.memory.MemoryRange;
import java.io.IOException;
import java.io.OutputStream;

/** Receives a snapshot's bytes, in order. */
@FunctionalInterface
public interface SnapshotSink {
    /** Writes all given bytes. Their memory is valid only during the call. */
    void write(long address, long length) throws IOException;

    /** Returns a sink that writes to a stream. */
    static SnapshotSink of(OutputStream out) {
        int pieceBytes = 64 << 10;
        return (address, length) -> {
            MemoryRange range = new MemoryRange().set(address, length);
            for (long done = 0; done < length; done += pieceBytes) {
                out.write(range.toArray(address + done, (int) Math.min(pieceBytes, length - done)));
            }
        };
    }
}
