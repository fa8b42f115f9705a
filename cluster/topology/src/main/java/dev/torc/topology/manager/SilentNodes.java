package dev.torc.topology.manager;

import dev.torc.topology.Coordination.Change;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Pulse;
import dev.torc.topology.Timing;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells all nodes which ones do not answer, so that clients are not sent there. */
final class SilentNodes {
    private SilentNodes() {}

    static void tick(Probes probes, Timing timing, Mirror<FailedNodes> told, Draft draft) {
        FailedNodes known = Objects.requireNonNullElse(told.value(), FailedNodes.NONE);
        Set<String> silent = draft.topology().nodes().stream()
                .map(Node::id)
                .filter(id -> probes.silentNanos(id) >= timing.nodeTimeoutNanos()
                        || isStillSilent(id, known, probes)
                        || isSucceeded(id, probes))
                .collect(Collectors.toSet());
        if (!draft.isFull() && !silent.equals(known.ids())) {
            draft.add(
                    silent.isEmpty() ? "all nodes answer" : "no answer comes from " + silent,
                    Change.write(Paths.FAILED, new FailedNodes(silent).encode(), told.version()));
        }
    }

    /** Returns whether another node answers at a node's address, as it does after the node's folder was emptied. */
    private static boolean isSucceeded(String node, Probes probes) {
        Pulse pulse = probes.pulseSince(node, 0);
        return pulse != null && !Node.idOf(pulse.process()).equals(node);
    }

    /** A manager that has just become active knows of the silence from the last one. */
    private static boolean isStillSilent(String node, FailedNodes known, Probes probes) {
        return known.ids().contains(node) && probes.pulseSince(node, 0) == null;
    }
}
