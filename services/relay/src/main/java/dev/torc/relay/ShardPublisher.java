package dev.torc.relay;

import dev.torc.topology.Node;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link ShardChanges} of one shard on a thread, with real connections. */
final class ShardPublisher extends Worker {
    private static final Logger LOG = LoggerFactory.getLogger(ShardPublisher.class);
    private static final long RETRY_MS = 500;

    private final String shard;
    private final ConnectedNodes nodes;
    private final ShardChanges changes;
    private volatile @Nullable Node primary;
    private volatile boolean isDone;

    /** @param nodes those that {@code changes} uses. They are closed when the thread ends */
    ShardPublisher(String shard, ConnectedNodes nodes, ShardChanges changes) {
        super(Thread.ofVirtual().name("shard-" + shard));
        this.shard = shard;
        this.nodes = nodes;
        this.changes = changes;
    }

    /** Says which node is the shard's primary now; null if the shard has left the cluster. */
    void primary(@Nullable Node now) {
        primary = now;
    }

    /** Returns whether the shard has left the cluster, and other regions have heard all of it. */
    boolean isDone() {
        return isDone;
    }

    @Override
    void run() {
        boolean isFailing = false;
        try (ConnectedNodes _ = nodes) {
            while (!isClosing()) {
                try {
                    Node now = primary;
                    long pauseMs = changes.step(now);
                    isDone = now == null && changes.isDrained();
                    if (isFailing) {
                        LOG.info("Publishing shard {} to other regions again", shard);
                        isFailing = false;
                    }
                    Thread.sleep(pauseMs);
                } catch (IOException e) {
                    if (!isFailing && !isClosing()) {
                        LOG.warn("Cannot publish shard {} to other regions: {}", shard, e.getMessage());
                        isFailing = true;
                    }
                    Thread.sleep(RETRY_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the thread and waits for it. Then the progress is saved. */
    @Override
    public void close() {
        super.close();
        changes.save();
    }
}
