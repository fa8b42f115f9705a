package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.environment.ClusterEndpoints;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.commands.call.environment.ClusterView.SlotRange;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * CLUSTER NODES and REPLICAS: one line a node. Redis shows a second port for other nodes; Torc has one port, which is
 * shown twice.
 */
final class NodeLines {
    private static final List<SlotRange> NO_SLOTS = List.of();

    private NodeLines() {}

    static void nodes(Call call, ClusterView view) {
        ClusterEndpoints endpoints = endpoints(call);
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < view.shards().size(); i++) {
            Shard shard = view.shards().get(i);
            append(lines, shard.primary(), shard, view.slots(i), view, endpoints)
                    .append('\n');
            for (Node replica : shard.replicas()) {
                append(lines, replica, shard, NO_SLOTS, view, endpoints).append('\n');
            }
        }
        for (Node spare : view.spares()) {
            append(lines, spare, null, NO_SLOTS, view, endpoints).append('\n');
        }
        call.reply().verbatim("txt", lines.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    static void replicas(Call call, ClusterView view) {
        Node node = require(call.text(2), view);
        Shard shard = view.shards().stream()
                .filter(s -> s.nodes().contains(node))
                .findFirst()
                .orElse(null);
        if (shard != null && !shard.primary().equals(node)) {
            throw new CommandException(ClusterErrors.NO_PRIMARY);
        }
        List<Node> replicas = shard == null ? List.of() : shard.replicas();
        call.reply().array(replicas.size());
        for (Node replica : replicas) {
            StringBuilder line = append(new StringBuilder(), replica, shard, NO_SLOTS, view, endpoints(call));
            call.reply().bulk(line.toString());
        }
    }

    /** Replies with the number of failure reports. The managers decide together, so it is 1 at most. */
    static void failureReports(Call call, ClusterView view) {
        call.reply().integer(require(call.text(2), view).failed() ? 1 : 0);
    }

    private static ClusterEndpoints endpoints(Call call) {
        return new ClusterEndpoints(call.server().settings().cluster, call.client());
    }

    private static Node require(String id, ClusterView view) {
        return Stream.concat(view.shards().stream().flatMap(shard -> shard.nodes().stream()), view.spares().stream())
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new CommandException(ClusterErrors.unknownNode(id)));
    }

    /**
     * Appends id, address, flags, primary, times of ping and pong (unknown here), epoch, link and slots. A spare is
     * shown as a primary without slots, because clients know no spares.
     */
    private static StringBuilder append(
            StringBuilder line,
            Node node,
            @Nullable Shard shard,
            List<SlotRange> slots,
            ClusterView view,
            ClusterEndpoints endpoints) {
        int port = endpoints.port(node);
        line.append(node.id()).append(' ').append(node.host()).append(':').append(port);
        line.append('@').append(port);
        if (!node.hostname().isEmpty()) {
            line.append(',').append(node.hostname());
        }
        Node primary = shard == null ? node : shard.primary();
        boolean replica = !primary.equals(node);
        line.append(node.id().equals(view.myself().id()) ? " myself," : " ");
        line.append(replica ? "slave" : "master").append(node.failed() ? ",fail " : " ");
        line.append(replica ? primary.id() : "-").append(" 0 0 ");
        line.append(shard == null ? 0 : shard.epoch()).append(node.failed() ? " disconnected" : " connected");
        for (SlotRange range : slots) {
            line.append(' ').append(range.first());
            if (range.last() != range.first()) {
                line.append('-').append(range.last());
            }
        }
        return line;
    }
}
