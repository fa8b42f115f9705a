package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import dev.torc.settings.ShardLimit;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What one node reports about its settings and memory.
 *
 * @param values the values in force, by name
 * @param clusterWide the cluster's values as the node knows them
 * @param capacityBytes 0 unless Torc chooses the node's {@code maxmemory}
 * @param info the sections server, memory and eviction
 */
record NodeSettings(
        Node node,
        Map<String, String> values,
        Map<String, String> clusterWide,
        long capacityBytes,
        long usedBytes,
        InfoReply info) {
    static final String MAXMEMORY = "maxmemory";
    private static final int ANSWER_MS = 3_000;

    NodeSettings(
            Node node,
            Map<String, String> values,
            Map<String, String> clusterWide,
            long capacityBytes,
            long usedBytes) {
        this(node, values, clusterWide, capacityBytes, usedBytes, new InfoReply(Map.of()));
    }

    /** Reads the named settings, the cluster-wide ones and {@code maxmemory}. */
    static NodeSettings read(Node node, NodeAccess access, Collection<String> names) throws IOException {
        try (NodeClient client = access.connect(node, ANSWER_MS)) {
            InfoReply info = client.info("server", "memory", "eviction");
            Map<String, String> clusterWide = pairs(client.call("TORC", "CONFIG", "GET"));
            List<String> words = new ArrayList<>(List.of("CONFIG", "GET", MAXMEMORY));
            words.addAll(names);
            words.addAll(clusterWide.keySet());
            return new NodeSettings(
                    node,
                    pairs(client.ask(words.toArray())),
                    clusterWide,
                    info.number("maxmemory_capacity"),
                    info.number("used_memory"),
                    info);
        }
    }

    /** Reads several nodes in parallel. Those that fail are left out, and passed to {@code failed} on any thread. */
    static List<NodeSettings> readAll(
            List<Node> nodes, NodeAccess access, Collection<String> names, Consumer<IOException> failed)
            throws IOException {
        Work.Step<Node, Optional<NodeSettings>> attempt = node -> {
            try {
                return Optional.of(read(node, access, names));
            } catch (IOException e) {
                failed.accept(e);
                return Optional.empty();
            }
        };
        return Work.together(nodes, attempt, () -> {}).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the nodes that answer, starting with each shard's primary. */
    static List<Node> running(ClusterReport report) {
        return report.nodes().stream()
                .filter(node -> report.pulses().containsKey(node.id()))
                .toList();
    }

    private static Map<String, String> pairs(RespValue reply) throws IOException {
        Map<String, String> pairs = new TreeMap<>();
        for (int i = 0; i + 1 < reply.items().size(); i += 2) {
            pairs.put(reply.item(i).text(), reply.item(i + 1).text());
        }
        return pairs;
    }

    /** Returns {@code maxmemory}, or 0 for no limit. */
    long limitBytes() {
        return Math.max(0, Long.parseUnsignedLong(values.getOrDefault(MAXMEMORY, "0")));
    }

    boolean isTooSmall() {
        return !ShardLimit.fits(limitBytes(), capacityBytes);
    }

    /** Returns how much data the node can hold without evicting or running out of memory. */
    long roomBytes() {
        if (isTooSmall()) {
            return capacityBytes;
        }
        return limitBytes() == 0 ? Long.MAX_VALUE : limitBytes();
    }
}
