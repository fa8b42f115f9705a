package dev.torc.journal;

import java.io.IOException;

/**
 * Takes over published frames before the ring reuses their memory. {@link DiskWriter} writes them to files, and
 * {@link RingKeeper} leaves them in memory. Runs on the journal's thread. Any thread may read the positions.
 */
interface FrameKeeper {
    /** Writes and syncs, as far as something is due. Returns whether there was anything to do. */
    boolean runOnce(long nowNs);

    /** Returns when {@link #runOnce} is next due if nothing is appended, or {@link Long#MAX_VALUE} for never. */
    long nextDueNs();

    /** Returns the position before which all frames were taken over. They may not be safe yet. */
    long written();

    /** Returns the position before which all frames are safe, as far as this object can make them. */
    long synced();

    /** Takes over all published frames and makes them safe. */
    void flush() throws IOException;

    /** Returns why the server must refuse writes, or an empty string if it need not. */
    String refusal();

    /** Closes the files without further writes. */
    void close() throws IOException;
}
