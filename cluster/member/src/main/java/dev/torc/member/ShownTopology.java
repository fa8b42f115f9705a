package dev.torc.member;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.MalformedException;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Topology;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The topology that commands see. It has this node's newest address, and marks the nodes that do not answer the
 * managers.
 */
final class ShownTopology {
    private final Logger log;
    private final CurrentView view =
            new CurrentView(ClusterView.alone(new ClusterView.Node("0".repeat(40), "", "", 0, 0, "", false)));
    private volatile @Nullable Node self;
    private volatile FailedNodes failed = FailedNodes.NONE;

    ShownTopology(Logger log) {
        this.log = log;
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

    boolean hasFailed(String node) {
        return failed.ids().contains(node);
    }

    ClusterView of(Topology topology) {
        return Views.of(topology, self(), failed);
    }

    void show(Topology topology) {
        view.show(of(topology));
    }

    /** Reads the list of failed nodes now and after each change. */
    void followFailures(ZooKeeperCoordination service, Supplier<Topology> topology) {
        service.watch(
                Paths.FAILED,
                () -> service.read(Paths.FAILED, (outcome, found) -> {
                    if (outcome != Outcome.DONE || found == null) {
                        return;
                    }
                    try {
                        failed = FailedNodes.decode(found.value());
                        if (topology.get().isFormed()) {
                            show(topology.get());
                        }
                    } catch (MalformedException e) {
                        log.warn("The list of nodes that do not answer cannot be read: {}", e.getMessage());
                    }
                }));
    }
}
