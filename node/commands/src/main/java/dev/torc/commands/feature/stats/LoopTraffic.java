package dev.torc.commands.feature.stats;

/** Counts bytes and system calls of one event loop's sockets since the start. Only the loop writes. */
public final class LoopTraffic {
    private long inputBytes;
    private long outputBytes;
    private long reads;
    private long writes;

    /** Counts one read. */
    public void received(int bytes) {
        inputBytes += bytes;
        reads++;
    }

    /** Counts one write. */
    public void sent(int bytes) {
        outputBytes += bytes;
        writes++;
    }

    public long inputBytes() {
        return inputBytes;
    }

    public long outputBytes() {
        return outputBytes;
    }

    public long reads() {
        return reads;
    }

    public long writes() {
        return writes;
    }
}
