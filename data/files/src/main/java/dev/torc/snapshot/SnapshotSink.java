package dev.torc.snapshot;

import java.io.IOException;

/** Receives a snapshot's bytes, in order. */
@FunctionalInterface
public interface SnapshotSink {
    /** Writes all given bytes. Their memory is valid only during the call. */
    void write(long address, long length) throws IOException;
}
