package dev.torc.replication.replica;

import dev.torc.links.Heartbeat;

/**
 * A replica's promises not to lead for a while. They let a primary that has lost its managers go on with reads.
 * Thread-safe.
 */
public final class PromisesNotToLead {
    private boolean isOver;
    private long lastNs = Heartbeat.Reads.NO_TIME;

    /** Notes a promise at a monotonic time. Returns false if this server is about to lead, and promises nothing. */
    synchronized boolean give(long nowNs) {
        if (!isOver) {
            lastNs = nowNs;
        }
        return !isOver;
    }

    /** Gives no more promises. Returns the time of the last one, or {@link Heartbeat.Reads#NO_TIME}. */
    public synchronized long end() {
        isOver = true;
        return lastNs;
    }

    public synchronized void resume() {
        isOver = false;
    }
}
