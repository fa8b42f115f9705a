package dev.torc.member;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.member.definitions.Membership;
import dev.torc.replication.ClusterRole;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * This node's place in its cluster, as the thread that decides has told it. Commands see it as a view with this node's
 * newest address, which marks the nodes that do not answer the managers. Any thread may read.
 */
final class NodePlace implements Membership {
    private final ClusterRole role;
    private final CurrentView view =
            new CurrentView(ClusterView.alone(new ClusterView.Node("0".repeat(40), "", "", 0, 0, "", false)));
    private volatile @Nullable Node self;
    private volatile FailedNodes failed = FailedNodes.NONE;
    private volatile Topology topology = Topology.EMPTY;
    private volatile boolean isLoaded;

    NodePlace(ClusterRole role) {
        this.role = role;
    }

    CurrentView view() {
        return view;
    }

    /** Returns this node as it announced itself last. */
    Node self() {
        return Objects.requireNonNull(self);
    }

    void self(Node announced) {
        self = announced;
    }

    void adopt(Topology next) {
        topology = next;
    }

    boolean hasFailed(Node node) {
        return failed.ids().contains(node.id());
    }

    void noticeLoaded() {
        isLoaded = true;
    }

    @Override
    public Topology topology() {
        return topology;
    }

    @Override
    public boolean hasEnded(Node node) {
        return EndedNodes.hasEnded(node, topology, failed);
    }

    @Override
    public boolean isLoaded() {
        return isLoaded;
    }

    @Override
    public boolean leads() {
        String id = self().id();
        Shard mine = topology.shardOf(id);
        return isLoaded && mine != null && mine.primary().equals(id) && role.leads(mine.epoch());
    }

    @Override
    public boolean follows() {
        return role.isLinked();
    }

    ClusterView viewOf(Topology shown) {
        return Views.of(shown, self(), failed);
    }

    void show(Topology shown) {
        view.show(viewOf(shown));
    }

    /** Takes over the managers' list of failed nodes. */
    void readFailures(@Nullable Versioned found) {
        if (found != null) {
            failed = FailedNodes.decode(found.value());
            if (topology.isFormed()) {
                show(topology);
            }
        }
    }
}
