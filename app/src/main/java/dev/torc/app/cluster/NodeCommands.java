package dev.torc.app.cluster;

import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.terminal.Terminal;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.operator.Draining;
import dev.torc.topology.operator.Resizing.Growth;
import java.io.IOException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that take single nodes out of their shards. */
final class NodeCommands {
    private NodeCommands() {}

    /** Has the managers take a node out of its shard, unless they do so already. */
    static void drain(ClusterObserver observer, ClusterReport report, Node node) throws IOException {
        if (!report.topology().drained().contains(node.id())) {
            observer.change(now -> new Growth(Draining.drain(now.topology(), node.id())));
        }
    }

    /** Waits until a node is in no shard, and returns a sentence that says so. */
    static String awaitDrained(ClusterObserver observer, Terminal terminal, Node node) throws IOException {
        String address = node.address();
        new Waiting(observer, terminal, "torc cluster drain --undo " + address + " cancels it.")
                .until(report -> report.topology().shardOf(node.id()) == null, report -> state(report, node));
        return address + " has left its shard: its process can be stopped.";
    }

    private static String state(ClusterReport report, Node node) {
        Shard shard = report.topology().shardOf(node.id());
        if (shard == null) {
            return "";
        }
        if (shard.primary().equals(node.id())) {
            return shard.id() + " waits for a replica that is in sync, to make it primary";
        }
        String missing = report.members(shard).stream()
                .filter(other -> !other.id().equals(node.id()) && report.state(other) == NodeState.DOWN)
                .map(Node::address)
                .collect(Collectors.joining(", "));
        return shard.id()
                + (missing.isEmpty()
                        ? " waits until its other replicas are in sync"
                        : " waits for " + missing + ", which does not answer. Start it, or another node");
    }

    @Command(
            name = "drain",
            description = "Take a node out of service without stopping it.",
            footer = {"", "A primary hands over first. A spare replaces it, if available."})
    static final class Drain extends ClusterCommand.Looking {
        @Parameters(paramLabel = "NODE", description = "the node's address or id")
        private String node = "";

        @Option(names = "--undo", description = "return the node to service")
        private boolean isUndone;

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            Node wanted = ClusterText.node(report, node);
            if (!isUndone) {
                drain(observer, report, wanted);
                terminal.println(awaitDrained(observer, terminal, wanted));
                return ExitCode.OK;
            }
            observer.change(now -> new Growth(Draining.use(now.topology(), wanted.id())));
            terminal.println(wanted.address() + " is used again.");
            return ExitCode.OK;
        }
    }

    @Command(
            name = "replace",
            description = "Replace a node with a spare.",
            footer = {"", "Example: torc cluster replace 10.0.0.7:6379 10.0.0.9:6379"})
    static final class Replace extends ClusterCommand.Looking {
        @Parameters(index = "0", paramLabel = "OLD", description = "address or id of the node to replace")
        private String old = "";

        @Parameters(index = "1", paramLabel = "NEW", description = "address or id of a spare node")
        private String next = "";

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            Node leaving = ClusterText.node(report, old);
            Node coming = ClusterText.node(report, next);
            if (!report.topology().drained().contains(leaving.id())) {
                observer.change(now -> new Growth(Draining.replace(now.topology(), leaving.id(), coming.id())));
            }
            terminal.println(awaitDrained(observer, terminal, leaving));
            return ExitCode.OK;
        }
    }
}
