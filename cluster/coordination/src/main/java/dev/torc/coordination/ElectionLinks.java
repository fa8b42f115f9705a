package dev.torc.coordination;

import java.time.Duration;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.jspecify.annotations.Nullable;

/**
 * Closes a server's connections for votes while its election does not end. ZooKeeper never gives up on them, so after a
 * cut the votes would wait for TCP's next attempt. It opens new ones by itself, and repeats its last vote there.
 */
final class ElectionLinks {
    /** An election takes a fifth of a second if a majority hears each other. */
    private static final Duration PATIENCE = Duration.ofMillis(1_500);

    private final QuorumPeer peer;
    private @Nullable Thread renewing;

    ElectionLinks(QuorumPeer peer) {
        this.peer = peer;
    }

    /** Called when an election begins. */
    synchronized void watch() {
        if (renewing == null) {
            renewing = Thread.ofPlatform().name("election-links").daemon().start(this::renew);
        }
    }

    /** Called when the election has ended. */
    synchronized void rest() {
        if (renewing != null) {
            renewing.interrupt();
            renewing = null;
        }
    }

    private void renew() {
        try {
            while (peer.isRunning()) {
                Thread.sleep(PATIENCE);
                QuorumCnxManager connections = peer.getQuorumCnxManager();
                if (connections != null) {
                    connections.softHalt();
                }
            }
        } catch (InterruptedException e) {
            // The election has ended.
        }
    }
}
