package dev.torc.follow.apply;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.Marks;
import dev.torc.store.SlotSet;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A source's marks in all shards, during one reading. Each shard's token proves that it has lost nothing since the
 * marks were read: see docs/format/marks.md.
 */
final class ShardMarks {
    private final ClusterClient client;
    private final String source;
    private final Map<Node, String> tokens;
    private final Marks lowest;

    private ShardMarks(ClusterClient client, String source, Map<Node, String> tokens, Marks lowest) {
        this.client = client;
        this.source = source;
        this.tokens = tokens;
        this.lowest = lowest;
    }

    static ShardMarks ask(ClusterClient client, String source) throws IOException {
        Map<Node, String> tokens = new LinkedHashMap<>();
        SlotSet missing = SlotSet.ALL;
        Marks lowest = null;
        for (Node primary : client.cluster().now().primaries()) {
            RespValue reply = client.at(primary, node -> ask(node, source));
            tokens.put(primary, reply.item(0).text());
            try {
                missing = missing.without(SlotSet.parse(reply.item(1).text()));
                Marks marks = Marks.parse(reply.item(2).text());
                lowest = lowest == null ? marks : lowest.lowest(marks);
            } catch (IllegalArgumentException e) {
                throw new IOException("a reply to REGION MARKS: " + e.getMessage(), e);
            }
        }
        if (lowest == null || !missing.isEmpty()) {
            throw new ChangedException("slots have just moved");
        }
        return new ShardMarks(client, source, tokens, lowest);
    }

    private static RespValue ask(NodeClient node, String source) throws IOException {
        try {
            return node.ask("REGION", "MARKS", source);
        } catch (RefusedException e) {
            if (e.error().startsWith("ERR unknown")) {
                throw new IOException(
                        node.address() + " keeps no marks (expected: a node of this release of Torc, not a proxy)", e);
            }
            throw e;
        }
    }

    /** Returns how far all shards had heard when they were asked. */
    Marks lowest() {
        String suffix = suffix();
        String log = lowest.log();
        return log.endsWith(suffix)
                ? new Marks(log.substring(0, log.length() - suffix.length()), lowest.partitions(), lowest.byPartition())
                : Marks.NONE;
    }

    /** Ends the log's name in the shards, since marks vouch only for the database whose keys were invalidated. */
    private String suffix() {
        return "/" + client.database();
    }

    private String text(Marks position) {
        return new Marks(position.log() + suffix(), position.partitions(), position.byPartition()).toString();
    }

    /** Stores a position that may lie in another log, or behind a gap. */
    void jump(Marks position) throws IOException {
        for (Map.Entry<Node, String> shard : tokens.entrySet()) {
            Object[] gap = {"REGION", "MARKS", source, "GAP", shard.getValue(), text(position), 1};
            shard.setValue(client.at(shard.getKey(), node -> {
                node.send(NodeClient.words(gap));
                return token(node);
            }));
        }
    }

    /** Stores a position in all shards side by side. */
    void raise(Marks position) throws IOException {
        String text = text(position);
        for (Map.Entry<Node, String> shard : tokens.entrySet()) {
            client.at(shard.getKey(), node -> {
                node.send(NodeClient.words("REGION", "MARKS", source, "RAISE", shard.getValue(), text));
                node.flush();
                return node;
            });
        }
        for (Node primary : tokens.keySet()) {
            client.at(primary, ShardMarks::token);
        }
    }

    private static String token(NodeClient node) throws IOException {
        try {
            return node.answer().item(0).text();
        } catch (RefusedException e) {
            if (e.error().startsWith("CHANGED ")) {
                throw new ChangedException(node.address() + " has other data or slots now");
            }
            throw e;
        }
    }
}
