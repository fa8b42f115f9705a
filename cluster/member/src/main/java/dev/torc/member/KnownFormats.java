package dev.torc.member;

import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.commands.feature.formats.OlderServers;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.MalformedException;
import dev.torc.topology.Node;
import dev.torc.topology.NodeFormats;
import dev.torc.topology.Paths;
import dev.torc.topology.Topology;
import org.slf4j.Logger;

/** The format levels of the cluster's nodes, as this node read them last. The thread that decides changes them. */
final class KnownFormats {
    private final OlderServers older;
    private final Logger log;
    private volatile Topology topology = Topology.EMPTY;
    private volatile NodeFormats formats = NodeFormats.NONE;

    KnownFormats(OlderServers older, Logger log) {
        this.older = older;
        this.log = log;
    }

    /** Reads the levels now and after each change. */
    void follow(Coordination service) {
        service.watch(
                Paths.FORMATS,
                () -> service.read(Paths.FORMATS, (outcome, found) -> {
                    if (outcome != Outcome.DONE) {
                        return; // another notice comes when the connection is back
                    }
                    try {
                        formats = found == null ? NodeFormats.NONE : NodeFormats.decode(found.value());
                        adopt(topology);
                    } catch (MalformedException e) {
                        log.warn("The nodes' format levels cannot be read: {}", e.getMessage());
                    }
                }));
    }

    void adopt(Topology next) {
        topology = next;
        NodeFormats known = formats;
        FormatLimit limit = known.oldest(next.nodes().stream().map(Node::id).toList())
                .map(id -> FormatLimit.NONE.lower(new FormatLimit(known.level(id), "node " + address(id))))
                .orElse(FormatLimit.NONE);
        older.nodes(limit, known.lowest());
    }

    private String address(String id) {
        Node node = topology.node(id);
        return node == null ? id : node.address();
    }
}
