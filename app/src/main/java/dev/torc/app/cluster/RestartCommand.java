package dev.torc.app.cluster;

import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.manager.UsersUnknownException;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code torc cluster restart}: restarts one node after the other, for a new version or new settings. Each node ends as
 * by SHUTDOWN, and the supervisor of its process starts it again. The next node follows once all replicas of the shard
 * are in sync.
 */
@Command(
        name = "restart",
        description = "Do a rolling restart: replicas first, then primaries after a handover to a warmed-up replica.",
        footer = {
            "",
            "A supervisor must restart each node after it exits: Restart=always for systemd,",
            "--restart always for Docker. If shards have replicas, clients see only redirects.",
            "Under 'torc up', each machine's clients must reconnect, unless it has a separate proxy."
        })
final class RestartCommand extends ClusterCommand.Looking {
    private static final String SKIPPED = " was skipped (a spare of the new version takes no commands until it knows"
            + " the cluster's users; if it needs a restart, end its process), ";

    /** Long enough for a restarted process to be seen again. */
    private static final int SETTLING_SECONDS = 30;

    @Parameters(paramLabel = "NODE", arity = "0..*", description = "addresses or ids (default: all)")
    private List<String> chosen = List.of();

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            description = "how long to wait for each node to be in sync again (default: ${DEFAULT-VALUE})")
    private int patience = 600;

    @Option(names = "--interrupt-service", description = "also restart primaries that have no replica to hand over to")
    private boolean interrupts;

    @Option(names = "--ignore-risks", description = "continue although a manager is missing or a link is blocked")
    private boolean ignoresRisks;

    @Override
    int run(ClusterObserver observer, ClusterReport report) throws IOException {
        List<Node> left = order(report);
        if (!chosen.isEmpty()) {
            List<Node> wanted = new ArrayList<>();
            for (String name : chosen) {
                wanted.add(ClusterText.node(report, name));
            }
            left.retainAll(wanted);
        } else {
            // A replaced machine's node stays in the topology until the managers forget it.
            for (Node spare : report.spares()) {
                if (report.state(spare) == NodeState.DOWN) {
                    left.remove(spare);
                    terminal.println(spare.address() + " is skipped, because it is down and in no shard");
                }
            }
        }
        int all = left.size();
        while (!left.isEmpty()) {
            Node node = left.getFirst();
            String outcome;
            try {
                outcome = restart(observer, node) ? " was restarted, " : SKIPPED;
            } catch (IOException e) {
                throw new IOException(
                        node.address() + ": " + e.getMessage() + ". Then continue: torc cluster restart "
                                + left.stream().map(Node::address).collect(Collectors.joining(" ")),
                        e);
            }
            left.removeFirst();
            terminal.println(node.address() + outcome + (all - left.size()) + " of " + all);
        }
        return ExitCode.OK;
    }

    /**
     * Returns the nodes in the order of their restart: replicas before primaries, so that each shard fails over only
     * once.
     */
    private static List<Node> order(ClusterReport report) {
        List<Node> nodes = new ArrayList<>(report.spares());
        List<Node> primaries = new ArrayList<>();
        for (Shard shard : report.topology().shards()) {
            List<Node> members = report.members(shard);
            primaries.add(members.getFirst());
            nodes.addAll(members.subList(1, members.size()));
        }
        nodes.addAll(primaries);
        return nodes;
    }

    /** Returns false if the node is a spare that cannot be told to end. */
    private boolean restart(ClusterObserver observer, Node node) throws IOException {
        ClusterReport before = ignoresRisks ? observer.look() : awaitNoFaults(observer);
        Shard shard = before.topology().shardOf(node.id());
        if (shard != null && shard.primary().equals(node.id())) {
            handOver(observer, before, shard);
        }
        Node running = before.topology().node(node.id());
        long start = running == null ? node.start() : running.start();
        try {
            observer.shutDown(node);
        } catch (UsersUnknownException e) {
            if (shard != null) {
                throw e;
            }
            return false;
        }
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(patience);
        Waiting waiting = new Waiting(
                observer, terminal, "Only nodes that were restarted already, and " + node.address() + ", are new.");
        ClusterReport after = waiting.until(
                report -> System.nanoTime() - deadline >= 0 || isBack(report, node, start),
                _ -> node.address() + " restarts");
        if (!isBack(after, node, start)) {
            throw new IOException("it is not in sync after " + patience
                    + " s. Is there a supervisor that starts it again? See its log, and torc cluster status");
        }
        return true;
    }

    private ClusterReport awaitNoFaults(ClusterObserver observer) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(Math.min(patience, SETTLING_SECONDS));
        ClusterReport last = new Waiting(observer, terminal, "Only nodes that were restarted already are new.")
                .until(
                        report -> System.nanoTime() - deadline >= 0
                                || new RiskText(report).faults().isEmpty(),
                        _ -> "waiting for all managers and links");
        List<String> faults = new RiskText(last).faults();
        if (!faults.isEmpty()) {
            throw new IOException("the cluster is at risk. " + faults.getFirst() + " Fix that, or add --ignore-risks");
        }
        return last;
    }

    private static boolean isBack(ClusterReport report, Node node, long lastStart) {
        Node now = report.topology().node(node.id());
        if (now == null || now.start() <= lastStart) {
            return false;
        }
        NodeState state = report.state(now);
        return state == NodeState.PRIMARY || state == NodeState.REPLICA || state == NodeState.SPARE;
    }

    /** Waits until the replicas are warm, because one of them is about to get the primary's clients. */
    void awaitWarm(ClusterObserver observer, List<Node> members) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(patience);
        for (Node replica : members.subList(1, members.size())) {
            new Waiting(observer, terminal, "Only nodes that were restarted already are new.")
                    .until(
                            _ -> System.nanoTime() - deadline >= 0 || !observer.isCold(replica),
                            _ -> replica.address() + " warms up");
            if (System.nanoTime() - deadline >= 0 && observer.isCold(replica)) {
                terminal.println(replica.address() + " is not warm after " + patience
                        + " s. The restart continues, and its first requests may be slow.");
            }
        }
    }

    private void handOver(ClusterObserver observer, ClusterReport report, Shard shard) throws IOException {
        if (report.inSync(shard).isEmpty()) {
            if (!interrupts) {
                throw new IOException(shard.id() + " has no replica in sync to hand over to. Start one, or add"
                        + " --interrupt-service");
            }
            return;
        }
        awaitWarm(observer, report.members(shard));
        Successor next = Successor.choose(observer.look(), shard, null, access.nodes());
        next.warning().ifPresent(terminal::println);
        observer.carryOut(shard.id(), next.request());
        Shard after = observer.look().shard(shard.id());
        if (after != null && after.primary().equals(shard.primary())) {
            throw new IOException("it did not hand over: see torc cluster status");
        }
    }
}
