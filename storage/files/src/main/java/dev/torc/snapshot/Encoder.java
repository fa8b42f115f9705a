package dev.torc.snapshot;

import java.io.IOException;

/** Turns a snapshot's blocks into the bytes of a file, in order. One thread uses it. */
sealed interface Encoder extends AutoCloseable permits FileEncoder, EntryEncoder {
    /** Writes a finished block and the large entry that follows it. The block's memory may be overwritten. */
    void write(Block block, SnapshotSink sink) throws IOException;

    /**
     * Writes the end of the file.
     *
     * @param block an empty block
     */
    void end(Block block, SnapshotSink sink) throws IOException;

    @Override
    void close();
}
