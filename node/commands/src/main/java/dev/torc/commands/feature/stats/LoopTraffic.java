package dev.torc.commands.feature.stats;

/** Counts bytes, system calls and turns of one event loop since the start. Only the loop writes. */
public final class LoopTraffic {
    private long inputBytes;
    private long outputBytes;
    private long reads;
    private long writes;
    private long turns;
    private long busyNs;
    private long lastEndNs;

    LoopTraffic copy() {
        LoopTraffic copy = new LoopTraffic();
        copy.inputBytes = inputBytes;
        copy.outputBytes = outputBytes;
        copy.reads = reads;
        copy.writes = writes;
        copy.turns = turns;
        copy.busyNs = busyNs;
        return copy;
    }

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

    /**
     * Counts a batch of commands. It begins a turn if the loop has woken up since the last batch.
     *
     * @param wokeNs when the loop woke up for the batch's bytes
     */
    public void served(long wokeNs, long startNs, long endNs) {
        boolean isNewTurn = turns == 0 || wokeNs - lastEndNs > 0;
        turns += isNewTurn ? 1 : 0;
        busyNs += endNs - (isNewTurn ? wokeNs : startNs);
        lastEndNs = endNs;
    }

    /** Returns how often the loop has woken up to run commands. */
    public long turns() {
        return turns;
    }

    /** Returns the time that those turns took to read and run commands. */
    public long busyNs() {
        return busyNs;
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
