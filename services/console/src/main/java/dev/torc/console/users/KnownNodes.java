package dev.torc.console.users;

import dev.torc.nodes.Cluster;
import dev.torc.topology.Node;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What one login has learned about the nodes: who has which slot, and who answers. Its requests share it. */
final class KnownNodes {
    private static final long OFFER_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final Cluster cluster;
    private final Supplier<List<Node>> watched;
    private volatile @Nullable Node answeredLast;
    private long nextOfferNanos = System.nanoTime();

    /** @param watched returns further nodes of the cluster */
    KnownNodes(Cluster cluster, Supplier<List<Node>> watched) {
        this.cluster = cluster;
        this.watched = watched;
    }

    Cluster cluster() {
        return cluster;
    }

    /** Returns nodes for a command that any of them can answer, the most promising first. */
    Set<Node> candidates() {
        SequencedSet<Node> nodes = new LinkedHashSet<>(cluster.nodes());
        nodes.addAll(watched.get());
        Node last = answeredLast;
        if (last != null && nodes.contains(last)) {
            nodes.addFirst(last);
        }
        return nodes;
    }

    void answered(Node node) {
        answeredLast = node;
    }

    /** Returns true at most once a minute, because comparing this login with the console's costs several commands. */
    synchronized boolean isOfferDue() {
        long now = System.nanoTime();
        boolean isDue = now - nextOfferNanos >= 0;
        if (isDue) {
            nextOfferNanos = now + OFFER_PAUSE_NS;
        }
        return isDue;
    }
}
