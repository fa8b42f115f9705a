package dev.torc.app.cluster;

import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.nodes.LoadMeter;
import dev.torc.nodes.LoadMeter.Reading;
import dev.torc.terminal.Quantity;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import dev.torc.topology.Place;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import dev.torc.topology.Topology;
import dev.torc.topology.load.Room;
import dev.torc.topology.load.ShardLoad;
import dev.torc.topology.operator.Resizing;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc cluster resize}: checks a size, stores it for the managers, and shows how they reach it. */
@Command(
        name = "resize",
        description = "Change the number of shards and replicas under load, without losing keys.",
        footer = {
            "",
            "Growing uses spare nodes, and shrinking turns nodes into spares.",
            "Repeat the command to see the progress. You can request another size at any time. Example:",
            "  torc cluster resize --shards 4 --replicas 2",
            "",
            "Exit code: 0 when done; 1 if it is refused or superseded by another resize."
        })
final class SizeCommand extends ClusterCommand.Looking {
    @Option(names = "--shards", paramLabel = "N", description = "number of shards (default: unchanged)")
    private @Nullable Integer shards;

    @Option(names = "--replicas", paramLabel = "N", description = "replicas per shard (default: unchanged)")
    private @Nullable Integer replicas;

    @Option(
            names = "--keep-nodes",
            paramLabel = "N",
            description = "use only nodes whose cluster-node-number is below N, and exit as soon as the others can"
                    + " be stopped. The managers finish the resize")
    private int keptNodes = Size.ALL_NODES;

    @Option(names = "--evict", description = "shrink even if keys must be evicted")
    private boolean mayEvict;

    @Option(
            names = "--max-rate",
            paramLabel = "BYTES",
            description = "bytes per second that each shard may send, such as 20mb (default: no limit)")
    private String maxRate = "0";

    @Option(names = "--dry-run", description = "only check the size, and print what would change")
    private boolean isDryRun;

    @Mixin
    private SecondShard secondShard = new SecondShard();

    @Option(names = "--no-wait", description = "do not wait for the resize to finish")
    private boolean isImpatient;

    @Override
    int run(ClusterObserver observer, ClusterReport report) throws IOException {
        Size size = wanted(report);
        checkNumbers(report, size);
        checkReplicas(report, size);
        checkRoom(report, size);
        if (size.shards() > 1) {
            secondShard.prepare(report, access.nodes(), terminal, isDryRun);
        }
        PrintWriter out = terminal.out();
        out.println("The cluster is to have " + SizeText.of(size) + ".");
        if (isDryRun) {
            out.println("Left to do: " + new SizeText(report, size).left() + ". Nothing was changed.");
            return ExitCode.OK;
        }
        observer.resize(size);
        out.flush();
        if (isImpatient) {
            return ExitCode.OK;
        }
        ClusterReport after = new Waiting(observer, terminal, "To undo it, run torc cluster resize with the old size.")
                .until(now -> !isCurrent(size, now) || isDone(size, now), now -> new SizeText(now, size).left());
        if (!isCurrent(size, after)) {
            throw new IOException("someone else has changed the cluster's size: see torc cluster status");
        }
        if (keptNodes != Size.ALL_NODES) {
            out.println("Done: no shard has a node with the number " + keptNodes + " or a higher one.");
        } else if (after.spares().isEmpty()) {
            out.println("Done.");
        } else {
            out.println("Done. These nodes are in no shard, and can be stopped: "
                    + after.spares().stream().map(Node::address).collect(Collectors.joining(", ")));
            out.println("Keep a machine of torc up running if it has a manager, or if applications connect to it.");
        }
        return ExitCode.OK;
    }

    private Size wanted(ClusterReport report) throws IOException {
        List<Shard> staying = Resizing.staying(report.topology());
        if (shards == null && replicas == null || staying.isEmpty() && (shards == null || replicas == null)) {
            throw terminal.wrongOption(
                    "no size (expected: --shards N " + (staying.isEmpty() ? "and" : "or") + " --replicas N)");
        }
        Size last = report.size();
        int shardsNow = last != null && last.isWanted() ? last.shards() : staying.size();
        int replicasNow = last != null ? last.replicas() : ResizeCommands.mostReplicas(staying);
        return new Size(
                shards == null ? shardsNow : shards,
                replicas == null ? replicasNow : replicas,
                keptNodes,
                ResizeCommands.rate(maxRate),
                Size.State.WANTED);
    }

    /** Refuses a size that this command would wait for in vain. */
    private void checkNumbers(ClusterReport report, Size size) throws IOException {
        if (isDone(size, report)) {
            return;
        }
        Optional<Node> unnumbered = unnumbered(report, size);
        if (unnumbered.isPresent()) {
            throw new IOException(unnumbered.get().address() + " has no number, so nothing was changed"
                    + " (expected with --keep-nodes: the setting cluster-node-number on every node)");
        }
    }

    private static void checkReplicas(ClusterReport report, Size size) throws IOException {
        int acks = report.leases().values().stream()
                .mapToInt(lease -> lease.acks())
                .max()
                .orElse(0);
        if (size.replicas() < acks) {
            throw new IOException(Plural.grouped(size.replicas(), "replica") + " (expected: at least " + acks
                    + ", because writes wait for that many). Lower min-replicas-to-ack first. Nothing was changed");
        }
    }

    private void checkRoom(ClusterReport report, Size size) throws IOException {
        Topology topology = report.topology();
        if (size.shards() >= Resizing.staying(topology).size()) {
            return;
        }
        List<String> leaving = Resizing.keep(topology, size, report.places()).shards().stream()
                .filter(shard -> shard.weight() == 0)
                .map(Shard::id)
                .toList();
        ShardLoad full = Room.lacking(loads(report), leaving).orElse(null);
        if (full != null) {
            throw new IOException((mayEvict ? "state, which is never evicted," : "the data") + " does not fit into "
                    + Plural.grouped(size.shards(), "shard") + ": "
                    + full.shard() + " would hold " + Quantity.written(full.usedBytes()) + " (expected: up to "
                    + Math.round(100 * Room.USABLE) + "% of its maxmemory, " + Quantity.written(full.maxBytes())
                    + "). Nothing was changed. Give the nodes more memory first"
                    + (mayEvict ? "" : ", or let them evict keys: --evict"));
        }
    }

    /** Returns the data that must fit: with {@code --evict}, only state. */
    private List<ShardLoad> loads(ClusterReport report) throws IOException {
        LoadMeter meter = new LoadMeter(access.nodes());
        List<ShardLoad> loads = new ArrayList<>();
        for (Reading reading : meter.look(ShownLoad.sources(report))) {
            ShardLoad load = reading.load();
            if (load == null) {
                throw new IOException(
                        "the memory of " + reading.source().shard().id() + " is not known (" + reading.problem()
                                + "), so nothing was changed. See torc cluster status");
            }
            loads.add(mayEvict ? meter.state(reading.source()) : load);
        }
        return loads;
    }

    private static boolean isCurrent(Size size, ClusterReport report) {
        Size stored = report.size();
        return stored != null
                && stored.state() != Size.State.ENDED
                && stored.in(size.state()).equals(size);
    }

    private static boolean isDone(Size size, ClusterReport report) {
        Topology topology = report.topology();
        if (size.nodes() == Size.ALL_NODES) {
            return size.isSizeOf(topology, report.places());
        }
        return unnumbered(report, size).isEmpty()
                && topology.shards().stream()
                        .allMatch(shard -> size.beyondLimit(shard, topology, report.places())
                                .isEmpty());
    }

    /** Returns a shard's node that may be beyond the limit, because it has no number and there are too many nodes. */
    private static Optional<Node> unnumbered(ClusterReport report, Size size) {
        Topology topology = report.topology();
        long present = topology.nodes().stream()
                .filter(node ->
                        topology.shardOf(node.id()) != null || report.pulses().containsKey(node.id()))
                .count();
        return size.nodes() == Size.ALL_NODES || present <= size.nodes()
                ? Optional.empty()
                : topology.nodes().stream()
                        .filter(node -> topology.shardOf(node.id()) != null
                                && report.places().of(node).number() == Place.NO_NUMBER)
                        .findFirst();
    }
}
