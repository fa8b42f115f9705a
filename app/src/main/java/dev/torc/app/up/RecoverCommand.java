package dev.torc.app.up;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.ServerCensus;
import dev.torc.coordination.TlsFiles;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.Work;
import dev.torc.topology.Node;
import dev.torc.topology.Pulse;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code torc cluster recover}. */
@Command(
        name = "recover",
        description = "Rebuild a cluster of 'torc up' from this machine, after most machines are lost for good.",
        footer = {
            "",
            "This machine then serves alone, until others start at the lost addresses or with --replace.",
            "Writes that only the lost machines had are gone, even if those machines return."
        })
public final class RecoverCommand extends MachineCommand {
    static final String NOT_NEEDED = "enough machines are running for the managers to work. See torc cluster status";

    private static final long PATIENCE_S = 120;
    private static final long POLL_MS = 500;

    private interface Condition {
        boolean test(ClusterReport report) throws IOException;
    }

    @Override
    void run(UpDirectory directory) throws IOException {
        if (directory.peers().orElse(null) instanceof PeerList peers
                && Files.exists(directory.managerPassword())
                && new ServerCensus(managers(directory)).missing().size()
                        < directory.generation().voters(peers).majority()) {
            throw new IOException(NOT_NEEDED);
        }
        confirm(
                "Make sure that the missing machines are off, and not just unreachable. Writes that only they have will be lost.");
        terminal.println(Order.RECOVER.give(directory));
        try (ClusterObserver observer = new ClusterObserver(managers(directory), null)) {
            awaitSurvivors(observer);
            ClusterReport recovered =
                    await(observer, report -> continueShards(observer, report), TimeUnit.SECONDS.toNanos(PATIENCE_S));
            if (!recovered.isServed()) {
                throw new IOException("the managers are back, but not every shard is. See torc cluster status");
            }
        }
        terminal.println(
                "The cluster serves again. Start 'torc up' on the lost machines' successors, with --replace if their addresses differ.");
        terminal.println(
                "If you have set min-replicas-to-ack, writes wait until then, or until 'torc cluster config set min-replicas-to-ack 0'.");
    }

    private static CoordinationSettings managers(UpDirectory directory) throws IOException {
        TlsFiles tls = Files.exists(directory.tlsKeys())
                ? TlsFiles.ofOptions("--", directory.tlsKeys(), directory.tlsTrusted())
                : null;
        return new CoordinationSettings(
                directory.generation().voters(directory.peers().orElseThrow()).managers(),
                "torc",
                NodeAccess.firstLine(directory.managerPassword()),
                tls,
                CoordinationSettings.DEFAULT_TIMEOUT_MILLIS);
    }

    /** Lets each waiting shard continue with its running nodes. Returns whether no such shard is left. */
    private static boolean continueShards(ClusterObserver observer, ClusterReport report) throws IOException {
        List<Shard> waiting = report.topology().shards().stream()
                .filter(shard -> !report.state(shard).hasPrimary() && report.lostBytes(shard) >= 0)
                .toList();
        for (Shard shard : waiting) {
            if (shard.state() == Shard.State.REVIEW && !report.requests().containsKey(shard.id())) {
                observer.request(shard.id(), new Request(Request.Kind.CONTINUE, ""));
            }
        }
        return waiting.isEmpty() && !report.pulses().isEmpty();
    }

    private void awaitSurvivors(ClusterObserver observer) throws IOException {
        await(observer, report -> report.topology().isFormed(), TimeUnit.SECONDS.toNanos(PATIENCE_S));
        terminal.println("Waiting for the surviving nodes to load and report their data.");
        await(observer, RecoverCommand::haveSurvivorsReported, TimeUnit.SECONDS.toNanos(PATIENCE_S));
        await(
                observer,
                report -> report.pulses().values().stream()
                        .noneMatch(pulse -> pulse.health().isLoading()),
                Long.MAX_VALUE);
    }

    /**
     * Whether a node has reported from each machine that still runs {@code torc up}. Any of them may have newer data.
     */
    private static boolean haveSurvivorsReported(ClusterReport report) {
        Set<String> reported = report.nodes().stream()
                .filter(node -> report.pulses().get(node.id()) instanceof Pulse pulse && pulse.coordinated())
                .map(Node::address)
                .collect(Collectors.toSet());
        return report.nodes().stream()
                .filter(node -> !reported.contains(node.address()))
                .map(Peer::of)
                .noneMatch(machine -> machine.accepts(machine.greetingPort()));
    }

    /** Returns the last report, whether or not it meets the condition. The manager restarts when other peers join. */
    private static ClusterReport await(ClusterObserver observer, Condition condition, long withinNs)
            throws IOException {
        long startNs = System.nanoTime();
        long answeredNs = startNs;
        while (true) {
            try {
                ClusterReport report = observer.look();
                if (condition.test(report) || System.nanoTime() - startNs > withinNs) {
                    return report;
                }
                answeredNs = System.nanoTime();
            } catch (IOException e) {
                if (System.nanoTime() - answeredNs > TimeUnit.SECONDS.toNanos(PATIENCE_S)) {
                    throw new IOException("the manager does not answer; see the log of 'torc up'", e);
                }
            }
            Work.pause(POLL_MS, TimeUnit.MILLISECONDS);
        }
    }
}
