package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.terminal.TextTable;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Draws a {@link TryPlan}'s cluster in a few lines: one for each node, and the ring of slots with a letter for each
 * shard.
 *
 * @param pids returns the process id for a node's number, or 0 if the node is not running
 */
record TryPicture(TryPlan plan, LongUnaryOperator pids) {
    private static final int RING_WIDTH = 64;

    List<String> lines(ClusterReport report) {
        Topology topology = report.topology();
        TextTable table = TextTable.ofWords().row("node", "role", "shard", "slots", "address", "pid");
        List<Node> nodes = new ArrayList<>(topology.nodes());
        nodes.sort(Comparator.comparingInt(Node::port));
        for (Node node : nodes) {
            Shard shard = topology.shardOf(node.id());
            int number = node.port() - plan.port() + 1;
            long pid = pids.applyAsLong(number);
            table.row(
                    "node-" + number,
                    ClusterText.state(report, node),
                    shard == null ? "" : letter(topology, shard) + " " + shard.id(),
                    shard == null ? "" : Integer.toString(ClusterText.slotCount(topology, shard.id())),
                    node.address(),
                    pid == 0 ? "-" : Long.toString(pid));
        }
        List<String> lines = new ArrayList<>(table.lines());
        if (topology.isFormed()) {
            lines.add("ring  0 " + ring(report) + " " + (Topology.SLOTS - 1));
        }
        return lines;
    }

    private static char letter(Topology topology, Shard shard) {
        return (char) ('A' + topology.shards().indexOf(shard) % 26);
    }

    /** Returns the ring of slots. Dots stand for shards without a primary. */
    private static String ring(ClusterReport report) {
        Topology topology = report.topology();
        StringBuilder ring = new StringBuilder();
        for (int i = 0; i < RING_WIDTH; i++) {
            Shard shard = topology.shard(i * Topology.SLOTS / RING_WIDTH);
            ring.append(report.state(shard).hasPrimary() ? letter(topology, shard) : '.');
        }
        return ring.toString();
    }
}
