package dev.torc.console.users;

import dev.torc.nodes.Cluster;
import dev.torc.topology.Node;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What one login has learned about the nodes: who has which slot, and who answers. Its requests share it. */
final class KnownNodes {
    private final Cluster cluster;
    private final Supplier<List<Node>> watched;
    private volatile @Nullable Node answeredLast;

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
        Set<Node> nodes = new LinkedHashSet<>(cluster.nodes());
        nodes.addAll(watched.get());
        Set<Node> ordered = new LinkedHashSet<>();
        Node last = answeredLast;
        if (last != null && nodes.contains(last)) {
            ordered.add(last);
        }
        ordered.addAll(nodes);
        return ordered;
    }

    void answered(Node node) {
        answeredLast = node;
    }
}
