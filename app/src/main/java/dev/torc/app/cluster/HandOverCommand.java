package dev.torc.app.cluster;

import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.Work;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc cluster hand-over}: has another node take over from a primary that is about to be stopped. */
@Command(
        name = "hand-over",
        description = "Hand the primary role to a replica before stopping a node. No write is lost.",
        footer = {
            "",
            "Waits until a replica is in sync. Returns immediately if the node is not a primary. Example:",
            "  torc cluster hand-over 10.0.0.7:6379 && systemctl stop torc"
        })
public final class HandOverCommand extends ClusterCommand.Looking {
    private static final long PAUSE_MS = 500;

    @Parameters(paramLabel = "NODE", description = "address or id of the node")
    private String name = "";

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            description = "how long to wait for the managers, and for a replica (default: ${DEFAULT-VALUE})")
    private int patience = 60;

    @Override
    int patienceSeconds() {
        return patience;
    }

    @Override
    int run(ClusterObserver observer, ClusterReport report) throws IOException {
        Node node = ClusterText.node(report, name);
        handOver(observer, report, node, patience, access.nodes(), terminal::println);
        terminal.println(node.address() + " is not a primary: it can be stopped");
        return ExitCode.OK;
    }

    /** Returns as soon as a node is not a primary, or fails after so many seconds. */
    public static void handOver(
            ClusterObserver observer,
            ClusterReport report,
            Node node,
            int patience,
            NodeAccess nodes,
            Consumer<String> warnings)
            throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(patience);
        for (ClusterReport now = report; ; now = observer.look()) {
            Shard shard = now.topology().shardOf(node.id());
            if (shard == null || !shard.primary().equals(node.id())) {
                return;
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new IOException(node.address() + " is still primary of " + shard.id() + " after " + patience
                        + " s: no replica is in sync. See torc cluster status");
            }
            if (now.inSync(shard).isEmpty()) {
                Work.pause(PAUSE_MS, TimeUnit.MILLISECONDS);
            } else {
                Successor next = Successor.choose(now, shard, null, nodes);
                next.warning().ifPresent(warnings);
                observer.carryOut(shard.id(), next.request());
            }
        }
    }
}
