package dev.torc.app.cluster;

import dev.torc.app.growth.KeyUsage;
import dev.torc.app.growth.MissingRule;
import dev.torc.app.logging.Logging;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.ShardState;
import dev.torc.terminal.CommandGroup;
import dev.torc.terminal.Json;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.TextTable;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.Pulse;
import dev.torc.topology.Request;
import dev.torc.topology.Request.Kind;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Resizing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc cluster}: shows a cluster's state, and asks its managers to change it. */
@Command(
        name = "cluster",
        description = "Try, inspect, resize or maintain a cluster.",
        subcommands = {
            TryCommand.class,
            ClusterCommand.Status.class,
            ClusterCommand.Nodes.class,
            ClusterCommand.Slots.class,
            ConfigCommands.class,
            PlacementCommands.class,
            ClusterCommand.FailOver.class,
            SizeCommand.class,
            ResizeCommands.AddShard.class,
            CombinationsCommand.class,
            ResizeCommands.Remove.class,
            ResizeCommands.Rebalance.class,
            ResizeCommands.Weight.class,
            NodeCommands.Drain.class,
            NodeCommands.Replace.class,
            RestartCommand.class,
            HandOverCommand.class,
            ClusterCommand.Continue.class,
            BackupCommand.class,
            RestoreCommand.class,
            ClusterCommand.NodeTimeout.class,
            PasswordCommand.class
        })
public final class ClusterCommand extends CommandGroup {
    /** A command that first reads the cluster's state. */
    abstract static class Looking extends TerminalCommand {
        @Mixin
        ManagerAccess access = new ManagerAccess();

        @Override
        protected int work() throws IOException {
            Logging.setLevel("nothing"); // the command's own messages report problems
            try (ClusterObserver observer = access.observe()) {
                observer.waitAtLeast(patienceSeconds());
                return run(observer, observer.look());
            } catch (IllegalArgumentException e) {
                terminal.fail(e);
                return ExitCode.SOFTWARE;
            }
        }

        /** Returns how long the user wants to wait for managers that do not answer; 0 for the usual time. */
        int patienceSeconds() {
            return 0;
        }

        abstract int run(ClusterObserver observer, ClusterReport report) throws IOException;

        int carryOut(ClusterObserver observer, String shard, Request request) throws IOException {
            if (!observer.carryOut(shard, request)) {
                terminal.fail("the request is still pending at the managers. See torc cluster status");
                return ExitCode.SOFTWARE;
            }
            Topology topology = observer.look().topology();
            Shard after = Resizing.find(topology, shard);
            terminal.println(
                    shard + ": " + topology.primary(after).address() + " is primary, in epoch " + after.epoch());
            return ExitCode.OK;
        }
    }

    /** A command that only shows the cluster's state, for people or as JSON. */
    abstract static class Showing extends Looking {
        @Option(names = "--json", description = "for programs")
        private boolean json;

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            terminal.println(json ? Json.indented(data(report)) : String.join(System.lineSeparator(), lines(report)));
            return report.isServed() ? ExitCode.OK : ExitCode.SOFTWARE;
        }

        abstract List<String> lines(ClusterReport report) throws IOException;

        abstract Object data(ClusterReport report) throws IOException;
    }

    @Command(
            name = "status",
            description = "Show the cluster's health and load, with advice for any problems.",
            footer = {"", "Exit code: 0 if every shard has a primary, 1 otherwise."})
    static final class Status extends Showing {
        @Mixin
        private MachineProblems machine = new MachineProblems();

        @SuppressWarnings("NullAway.Init") // run() sets it
        private ClusterHealth health;

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            health = ClusterHealth.of(report, SettingProblems.of(report, access.nodes()), machine);
            return super.run(observer, health.report());
        }

        @Override
        protected int work() throws IOException {
            try {
                return super.work();
            } catch (IOException e) {
                List<String> problems = machine.read();
                throw problems.isEmpty()
                        ? e
                        : new IOException("the managers do not answer.\n\n" + String.join("\n\n", problems), e);
            }
        }

        @Override
        List<String> lines(ClusterReport report) throws IOException {
            List<String> lines = new ArrayList<>(
                    new StatusText(health, access.cluster(), ShownLoad.of(report, access.nodes())).lines());
            for (MissingRule missing : missingRules(report)) {
                lines.add("");
                missing.text().lines().forEach(lines::add);
            }
            for (LocalReadShares.Replica replica : localReads()) {
                lines.add(replica.line());
            }
            return lines;
        }

        @Override
        Object data(ClusterReport report) throws IOException {
            return new ReportData(report, ShownLoad.of(report, access.nodes()))
                    .status(access.cluster())
                    .put(
                            "localReads",
                            localReads().stream()
                                    .map(LocalReadShares.Replica::data)
                                    .toList())
                    .put(
                            "missingRules",
                            missingRules(report).stream().map(MissingRule::data).toList())
                    .put("settingProblems", health.settings().data())
                    .put("machineProblems", health.machineProblems());
        }

        /** Asks only the nodes that have just answered. The console omits this, because it names keys. */
        private List<MissingRule> missingRules(ClusterReport report) throws IOException {
            List<Node> members = health.settings().nodes().stream()
                    .map(NodeSettings::node)
                    .filter(node -> report.topology().shardOf(node.id()) != null)
                    .toList();
            return members.isEmpty() ? List.of() : KeyUsage.missingRules(members, access.nodes());
        }

        private List<LocalReadShares.Replica> localReads() throws IOException {
            return LocalReadShares.of(health.settings().nodes(), access.nodes());
        }
    }

    @Command(
            name = "nodes",
            description = "List the nodes with their shard, state, address, zone, journal position and machine.")
    static final class Nodes extends Showing {
        @Override
        List<String> lines(ClusterReport report) {
            TextTable table =
                    TextTable.ofWords().row("node", "state", "shard", "address", "zone", "position", "machine");
            for (Node node : report.nodes()) {
                Shard shard = report.topology().shardOf(node.id());
                Pulse pulse = report.pulses().get(node.id());
                table.row(
                        node.id(),
                        ClusterText.state(report, node),
                        shard == null ? "" : shard.id(),
                        node.address(),
                        node.zone(),
                        pulse == null ? "" : pulse.journalEpoch() + ":" + pulse.offset(),
                        report.places().of(node).machine());
            }
            return table.lines();
        }

        @Override
        Object data(ClusterReport report) {
            return new ReportData(report).nodes();
        }
    }

    @Command(name = "slots", description = "List the owners of the 16384 hash slots.")
    static final class Slots extends Showing {
        @Override
        List<String> lines(ClusterReport report) {
            TextTable table = TextTable.ofWords().row("shard", "primary", "slots");
            for (Shard shard : report.topology().shards()) {
                String slots = ClusterText.slots(report.topology(), shard.id()).toString();
                table.row(shard.id(), report.members(shard).getFirst().address(), slots.isEmpty() ? "none" : slots);
            }
            return table.lines();
        }

        @Override
        Object data(ClusterReport report) {
            return new ReportData(report).shards();
        }
    }

    @Command(
            name = "failover",
            description = "Promote a replica, without lost writes or client errors.",
            footer = {
                "",
                "Examples:",
                "  torc cluster failover shard-1",
                "  torc cluster failover shard-1 --to 10.0.0.2:6379"
            })
    static final class FailOver extends Looking {
        @Parameters(paramLabel = "SHARD", description = "the shard's name in torc cluster status")
        private String shard = "";

        @Option(
                names = "--to",
                paramLabel = "NODE",
                description = "address or id of the next primary (default: any replica in sync)")
        private @Nullable String to;

        @Option(names = "--force", description = "promote the replica even if it is too small for the shard")
        private boolean isForced;

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            Successor next = Successor.choose(report, Resizing.find(report.topology(), shard), to, access.nodes());
            if (next.warning().isPresent() && !isForced) {
                throw new IOException(next.warning().orElseThrow() + " Give it more memory, or add --force");
            }
            next.warning().ifPresent(terminal::println);
            return carryOut(observer, shard, next.request());
        }
    }

    @Command(
            name = "node-timeout",
            description = "Show or change how long a node may be unresponsive before a failover.",
            footer = {
                "",
                "Takes effect immediately on all managers and nodes. A shorter timeout fails over"
                        + " sooner, even after a brief",
                "hiccup. Example:",
                "  torc cluster node-timeout 5000"
            })
    static final class NodeTimeout extends Looking {
        @Parameters(paramLabel = "MS", arity = "0..1", description = "milliseconds, from 1000 to 600000")
        private @Nullable Long millis;

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            if (millis != null) {
                observer.changeNodeTimeout(millis);
            }
            terminal.println(observer.nodeTimeout() + " ms");
            return ExitCode.OK;
        }
    }

    @Command(
            name = "continue",
            description = "Resume a shard that has lost its latest data. torc cluster status shows what was lost.")
    static final class Continue extends Looking {
        @Parameters(paramLabel = "SHARD", description = "the shard's name in torc cluster status")
        private String shard = "";

        @Option(names = "--empty", description = "start empty instead of using the latest available data")
        private boolean empty;

        @Option(
                names = "--with",
                paramLabel = "HOST:PORT",
                description = "keep the data of this node, if the shard's nodes have diverged")
        private @Nullable String with;

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            Shard asked = Resizing.find(report.topology(), shard);
            boolean waits = report.state(asked) == ShardState.FAILING_OVER
                    && report.members(asked).stream()
                            .anyMatch(node -> report.state(node) == ClusterReport.NodeState.LOADING);
            if (report.state(asked) != ShardState.REVIEW && !waits) {
                throw new IOException(shard + " will recover by itself: no decision is needed");
            }
            return carryOut(
                    observer,
                    shard,
                    new Request(empty ? Kind.CONTINUE_EMPTY : Kind.CONTINUE, chosenNode(report, asked)));
        }

        private String chosenNode(ClusterReport report, Shard asked) throws IOException {
            boolean hasDiverged = report.lineage().waiting().get(asked.id()) == Lineage.Evidence.CONFLICTING;
            if (with == null && (empty || !hasDiverged)) {
                return "";
            }
            if (!hasDiverged) {
                throw new IOException("the nodes of " + shard + " have not diverged: leave --with out");
            }
            return report.members(asked).stream()
                    .filter(node ->
                            node.address().equals(with) && report.pulses().containsKey(node.id()))
                    .map(Node::id)
                    .findFirst()
                    .orElseThrow(
                            () -> new IOException(
                                    "the nodes of " + shard
                                            + " have diverged: choose a running one with --with, or use --empty. torc cluster status lists them"));
        }
    }
}
