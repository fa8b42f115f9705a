package dev.torc.member;

import dev.torc.topology.FailedNodes;
import dev.torc.topology.Node;
import dev.torc.topology.Topology;
import dev.torc.transport.ClientSockets;
import java.io.IOException;
import java.net.ConnectException;

/**
 * Tells a node whose process has ended from one that may still serve clients. It is not enough that the managers get no
 * answer, because the node may be cut off only from them.
 */
final class EndedNodes {
    private static final int CONNECT_MS = 500;

    private EndedNodes() {}

    /**
     * Returns whether the managers get no answer from a node, and an operator has retired it, or its address refuses
     * connections or belongs to a later node. Blocks for up to half a second.
     */
    static boolean hasEnded(Node node, Topology topology, FailedNodes failed) {
        return failed.ids().contains(node.id())
                && (isRetired(node, topology) || isSucceeded(node, topology, failed) || refuses(node));
    }

    private static boolean isRetired(Node node, Topology topology) {
        return topology.drained().contains(node.id()) && topology.shardOf(node.id()) == null;
    }

    private static boolean isSucceeded(Node node, Topology topology, FailedNodes failed) {
        return topology.nodes().stream()
                .anyMatch(other -> other.address().equals(node.address())
                        && other.start() > node.start()
                        && !failed.ids().contains(other.id()));
    }

    private static boolean refuses(Node node) {
        int port = node.linkPort(false);
        try {
            ClientSockets.connect(node.host(), port, null, CONNECT_MS, CONNECT_MS)
                    .close();
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException refusal && ClientSockets.isRefusal(refusal);
        }
    }
}
