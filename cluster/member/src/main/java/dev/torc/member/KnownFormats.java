package dev.torc.member;

import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.commands.feature.formats.OlderServers;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.Node;
import dev.torc.topology.NodeFormats;
import dev.torc.topology.Topology;
import org.jspecify.annotations.Nullable;

/** The format levels of the cluster's nodes, as this node read them last. The thread that decides changes them. */
final class KnownFormats {
    private final OlderServers older;
    private volatile Topology topology = Topology.EMPTY;
    private volatile NodeFormats formats = NodeFormats.NONE;

    KnownFormats(OlderServers older) {
        this.older = older;
    }

    /** Takes over what the managers have published. */
    void read(@Nullable Versioned found) {
        formats = found == null ? NodeFormats.NONE : NodeFormats.decode(found.value());
        adopt(topology);
    }

    void adopt(Topology next) {
        topology = next;
        NodeFormats known = formats;
        FormatLimit limit = known.oldest(next.nodes().stream().map(Node::id).toList())
                .map(id -> FormatLimit.NONE.lower(new FormatLimit(known.level(id), "node " + address(id))))
                .orElse(FormatLimit.NONE);
        older.limit(limit);
    }

    /** Whether the managers have found this version's level on all nodes. */
    boolean areCurrent() {
        return !formats.equals(NodeFormats.NONE) && older.limit().equals(FormatLimit.NONE);
    }

    private String address(String id) {
        Node node = topology.node(id);
        return node == null ? id : node.address();
    }
}
