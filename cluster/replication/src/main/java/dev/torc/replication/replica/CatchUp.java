package dev.torc.replication.replica;

import dev.torc.feed.Feed;
import dev.torc.journal.FrameBatch;
import dev.torc.journal.ReplicaAppender;
import dev.torc.links.Inbox;
import dev.torc.store.Keyspace;
import java.io.IOException;

/**
 * Decides which messages a replica applies in parallel. A replica that keeps up gains nothing by workers, so only one
 * that is behind uses a {@link FrameBatch}. Only the link's thread calls this.
 */
final class CatchUp implements AutoCloseable {
    /** A shorter message is applied before a worker is awake. */
    private static final long MESSAGE_MIN = 16 << 10;

    /** If so many more bytes have arrived, the network is faster than the replica. */
    private static final long WAITING_MIN = 64 << 10;

    private final boolean isOn;
    private final FrameBatch batch;
    private final LeaseTracker leases;

    CatchUp(Keyspace keyspace, LaneThreads workers, LeaseTracker leases) {
        this.leases = leases;
        this.isOn = workers.count() > 1;
        this.batch = new FrameBatch(keyspace, workers, workers.count());
    }

    /** Applies a message's frames behind all earlier ones, or keeps them until the next message or {@link #finish}. */
    void receive(Inbox message, ReplicaAppender to, long nowMs, FrameBatch.OneByOne oneByOne) throws IOException {
        boolean isWorthwhile = isOn && (!batch.isEmpty() || message.length() >= MESSAGE_MIN);
        boolean hasMore = isWorthwhile && message.waitingBytes() >= WAITING_MIN;
        boolean isBehind = hasMore || isWorthwhile && (!batch.isEmpty() || message.length() >= Feed.MESSAGE);
        boolean isTaken = isBehind && batch.add(message.body(), message.length(), to);
        if (!isTaken || !hasMore || batch.isFull()) {
            finish(to, nowMs, oneByOne);
        }
        if (!isTaken) {
            oneByOne.apply(message.body(), message.length());
        }
    }

    /** Returns whether frames were kept. */
    boolean hasFrames() {
        return !batch.isEmpty();
    }

    /** Applies all frames that were kept. */
    void finish(ReplicaAppender to, long nowMs, FrameBatch.OneByOne oneByOne) throws IOException {
        if (hasFrames()) {
            leases.markAll(Long.MAX_VALUE);
            batch.apply(to, nowMs, oneByOne);
            leases.markAll(to.end());
        }
    }

    /** Drops the frames that were kept. */
    @Override
    public void close() {
        batch.close();
    }
}
