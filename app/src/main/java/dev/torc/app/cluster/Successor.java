package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.nodes.NodeAccess;
import dev.torc.settings.ShardLimit;
import dev.torc.terminal.Quantity;
import dev.torc.topology.Node;
import dev.torc.topology.Pulse;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replica that takes over in a planned failover.
 *
 * @param warning present if it has less room than the primary, and too little for the shard
 */
record Successor(Node node, Optional<String> warning) {
    /**
     * Prefers a replica that can hold the shard. Nodes that cannot be asked are assumed to.
     *
     * @param name an address or id; null for any replica in sync
     */
    static Successor choose(ClusterReport report, Shard shard, @Nullable String name, NodeAccess access)
            throws IOException {
        Node fallback = ClusterText.successor(report, shard, name);
        List<Node> able = report.inSync(shard).stream()
                .filter(node -> !report.topology().isLeaving(node.id()))
                .filter(node -> report.pulses().get(node.id()) instanceof Pulse pulse
                        && pulse.health().canWrite()
                        && pulse.health().wantsToLead())
                .toList();
        List<Node> candidates = name != null || able.isEmpty()
                ? List.of(fallback)
                : able.stream()
                        .collect(Collectors.groupingBy(
                                node -> ClusterText.priority(report, node), TreeMap::new, Collectors.toList()))
                        .firstEntry()
                        .getValue();
        Node primary = report.topology().primary(shard);
        List<Node> asked =
                Stream.concat(Stream.of(primary), candidates.stream()).toList();
        return among(primary, candidates, NodeSettings.readAll(asked, access, List.of(), _ -> {}));
    }

    static Successor among(Node primary, List<Node> candidates, List<NodeSettings> answers) {
        Map<Node, NodeSettings> known =
                answers.stream().collect(Collectors.toMap(NodeSettings::node, each -> each, (first, _) -> first));
        Node largest = Collections.max(
                candidates,
                Comparator.comparingLong(
                        node -> known.get(node) instanceof NodeSettings answer ? answer.roomBytes() : Long.MAX_VALUE));
        if (known.get(primary) instanceof NodeSettings from
                && known.get(largest) instanceof NodeSettings to
                && !ShardLimit.fits(Math.min(from.roomBytes(), from.usedBytes()), to.roomBytes())) {
            return new Successor(
                    largest,
                    Optional.of(largest.address() + " is too small: it has room for "
                            + Quantity.written((double) to.roomBytes())
                            + ", but the shard holds " + Quantity.written((double) from.usedBytes())
                            + ". As the primary, it may "
                            + (to.isTooSmall() ? "run out of memory." : "evict keys or refuse writes.")));
        }
        return new Successor(largest, Optional.empty());
    }

    Request request() {
        return new Request(Request.Kind.FAILOVER, node.id());
    }
}
