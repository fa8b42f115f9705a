package dev.torc.app.cluster;

import dev.torc.app.growth.SplitPlan;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Draining;
import dev.torc.topology.operator.Resizing;
import dev.torc.topology.operator.Resizing.Growth;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Commands that make a cluster larger or smaller. They store the wanted topology, and show how the managers reach it.
 */
final class ResizeCommands {
    private static final String HOW_TO_STOP = "torc cluster rebalance shows the progress, and --stop cancels it.";

    private ResizeCommands() {}

    /** Returns the bytes a second that the option {@code --max-rate} names. */
    static long rate(String option) throws IOException {
        try {
            return Quantity.bytes(option);
        } catch (IllegalArgumentException e) {
            throw new IOException("--max-rate " + option + " (expected: bytes per second, such as 20mb)", e);
        }
    }

    static int mostReplicas(List<Shard> shards) {
        return shards.stream().mapToInt(shard -> shard.replicas().size()).max().orElse(0);
    }

    /** A command after which slots move. */
    abstract static class Moving extends ClusterCommand.Looking {
        @Option(names = "--dry-run", description = "only print which slots would move")
        boolean isDryRun;

        @Option(names = "--json", description = "print the slots to migrate as JSON")
        boolean json;

        @Option(names = "--no-wait", description = "do not wait until the slots have moved")
        boolean isImpatient;

        @Option(
                names = "--max-rate",
                paramLabel = "BYTES",
                description = "bytes per second that each shard may send, such as 20mb (default: no limit)")
        private String maxRate = "0";

        long maxRate() throws IOException {
            return rate(maxRate);
        }

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            maxRate(); // an invalid rate is an error even if it is not needed
            boolean goesOn = isUnderWay(report);
            Topology next =
                    goesOn ? report.topology() : wanted(observer, report).topology();
            if (!goesOn && !isDryRun) {
                next = observer.change(now -> wanted(observer, now));
            }
            PrintWriter out = terminal.out();
            if (json) {
                Json data = new Json().put("dryRun", isDryRun).put("underWay", goesOn);
                addReasons(data);
                data.put("moves", new SlotsToMove(next).data());
                out.println(Json.indented(data));
            } else {
                if (goesOn) {
                    out.println("This is under way already.");
                }
                reasons().forEach(out::println);
                new SlotsToMove(next).lines().forEach(out::println);
                if (isDryRun) {
                    out.println("Nothing was changed.");
                }
            }
            out.flush();
            if (isDryRun || isImpatient) {
                return ExitCode.OK;
            }
            ClusterReport after = new Waiting(observer, terminal, HOW_TO_STOP).untilBalanced(observer.look());
            if (!json) {
                out.println("Done: "
                        + after.topology().shards().stream()
                                .map(shard -> shard.id() + " has "
                                        + Plural.grouped(ClusterText.slotCount(after.topology(), shard.id()), "slot"))
                                .collect(Collectors.joining(", "))
                        + ".");
            }
            return ExitCode.OK;
        }

        /** Whether an earlier call with the same request is still being carried out. */
        abstract boolean isUnderWay(ClusterReport report);

        abstract Growth wanted(ClusterObserver observer, ClusterReport report) throws IOException;

        /** Returns the reasons for the moves, for people. */
        List<String> reasons() {
            return List.of();
        }

        /** Adds the reasons for a change of slots to the JSON output. */
        void addReasons(Json data) {}
    }

    @Command(
            name = "add-shard",
            description =
                    "Create a shard from spare nodes, and migrate its share of the slots. Clients see only redirects.",
            footer = {
                "",
                "Start the new nodes first, with 'torc up' or: torc server --cluster-managers ...",
                "During a migration, this command only shows the progress."
            })
    static final class AddShard extends Moving {
        @Option(
                names = "--count",
                paramLabel = "N",
                description = "number of shards to add (default: ${DEFAULT-VALUE})")
        private int count = 1;

        @Option(
                names = "--replicas",
                paramLabel = "N",
                description = "replicas per new shard (default: as in the other shards)")
        private int replicas = -1;

        @Mixin
        private SecondShard secondShard = new SecondShard();

        private @Nullable SplitPlan plan;

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            if (SecondShard.isNext(report)) {
                wanted(observer, report); // fails before any rule is added
            }
            plan = secondShard.prepare(report, access.nodes(), terminal, isDryRun);
            return super.run(observer, report);
        }

        @Override
        void addReasons(Json data) {
            if (plan != null) {
                data.put("placement", plan.data());
            }
        }

        @Override
        boolean isUnderWay(ClusterReport report) {
            Topology topology = report.topology();
            return topology.shards().stream()
                            .anyMatch(shard -> topology.slots(shard.id()).isEmpty())
                    || topology.moves().stream()
                            .anyMatch(move -> ClusterText.slotCount(topology, move.to())
                                    < ClusterText.slotCount(topology, move.from()));
        }

        @Override
        Growth wanted(ClusterObserver observer, ClusterReport report) throws IOException {
            if (count < 1 || count > 100 || replicas < -1 || replicas > 10) {
                throw new IOException("--count " + count + " --replicas " + replicas
                        + " (expected: 1 to 100 shards, of 0 to 10 replicas)");
            }
            return growth(observer, report, count, replicas, maxRate());
        }

        /** @param replicas of each new shard; -1: as many as other shards have */
        static Growth growth(ClusterObserver observer, ClusterReport report, int count, int replicas, long maxRate)
                throws IOException {
            Topology topology = report.topology();
            int each = replicas >= 0 ? replicas : mostReplicas(topology.shards());
            List<Node> spares = report.idleSpares();
            long journalEpoch = report.pulses().values().stream()
                    .mapToLong(Pulse::journalEpoch)
                    .max()
                    .orElse(0);
            return Resizing.add(
                    topology,
                    count,
                    each,
                    spares,
                    report.places(),
                    journalEpoch,
                    Timing.of(observer.nodeTimeout()),
                    maxRate);
        }
    }

    @Command(
            name = "rebalance",
            description = "Even out slots or load across shards, or show the progress of a migration.",
            footer = {
                "",
                "--by load measures the operations per slot, then migrates the busiest slots off any"
                        + " shard that is",
                "20%% above its share. Preview it with: torc cluster rebalance --by load --dry-run"
            })
    static final class Rebalance extends Moving {
        @Option(names = "--stop", description = "stop migrating slots")
        private boolean isStopped;

        @Option(names = "--by", paramLabel = "WHAT", description = "what to even out: slots (the default) or load")
        private String by = "slots";

        @Option(
                names = "--measure",
                paramLabel = "SECONDS",
                description = "seconds to measure for --by load, 1 to 600 (default: ${DEFAULT-VALUE})")
        private int seconds = 10;

        private @Nullable LoadBalance balance;

        @Override
        boolean isUnderWay(ClusterReport report) {
            return !isStopped && !report.topology().isBalanced();
        }

        @Override
        Growth wanted(ClusterObserver observer, ClusterReport report) throws IOException {
            Topology topology = report.topology();
            if (isStopped) {
                return new Growth(Resizing.stop(topology));
            }
            return switch (by) {
                case "slots" -> new Growth(Resizing.rebalance(topology, maxRate()));
                case "load" -> new Growth(byLoad(report).wanted(topology, maxRate()));
                default -> throw new IOException("--by " + by + " (expected: slots or load)");
            };
        }

        /** Measures the load once, unless slots are already moving. */
        private LoadBalance byLoad(ClusterReport report) throws IOException {
            if (seconds < 1 || seconds > 600) {
                throw new IOException("--measure " + seconds + " (expected: 1 to 600 seconds)");
            }
            balance = LoadBalance.measure(balance, report, access.nodes(), seconds);
            return balance;
        }

        @Override
        List<String> reasons() {
            return balance == null ? List.of() : balance.lines();
        }

        @Override
        void addReasons(Json data) {
            if (balance != null) {
                data.put("load", balance.data());
            }
        }
    }

    @Command(
            name = "weight",
            description = "Change a shard's share of the slots.",
            footer = {"", "Example, for machines twice as large: torc cluster weight shard-1 2"})
    static final class Weight extends Moving {
        @Parameters(index = "0", paramLabel = "SHARD", description = "the shard's name in torc cluster status")
        private String shard = "";

        @Parameters(index = "1", paramLabel = "N", description = "1 to 100; a new shard has 1")
        private int weight;

        @Override
        boolean isUnderWay(ClusterReport report) {
            Shard known = report.shard(shard);
            return known != null
                    && known.weight() == weight
                    && !report.topology().isBalanced();
        }

        @Override
        Growth wanted(ClusterObserver observer, ClusterReport report) throws IOException {
            return new Growth(Resizing.weigh(report.topology(), shard, weight, maxRate()));
        }
    }

    @Command(
            name = "remove",
            description = "Remove a shard or node from the cluster, so that it can be stopped.",
            footer = {
                "",
                "A shard's slots are migrated first. A node is replaced by a spare, if available.",
                "Examples:",
                "  torc cluster remove shard-4",
                "  torc cluster remove 10.0.0.7:6379"
            })
    static final class Remove extends Moving {
        @Parameters(paramLabel = "SHARD|NODE", description = "a shard, or a node's address or id")
        private String what = "";

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            if (report.shard(what) != null) {
                return super.run(observer, report);
            }
            if (what.startsWith("shard-")) {
                Resizing.find(report.topology(), what); // fails with a list of the shards if there is no such one
            }
            return removeNode(observer, report, ClusterText.node(report, what));
        }

        private int removeNode(ClusterObserver observer, ClusterReport report, Node node) throws IOException {
            boolean goesOn = report.topology().drained().contains(node.id());
            if (!isDryRun) {
                NodeCommands.drain(observer, report, node);
            } else if (!goesOn) {
                Draining.drain(report.topology(), node.id()); // fails if its shard cannot do without the node
            }
            boolean waits = !isDryRun && !isImpatient;
            String result = waits
                    ? NodeCommands.awaitDrained(observer, terminal, node)
                    : node.address() + (isDryRun ? " would be drained. Nothing was changed." : " is being drained.");
            Json data =
                    new Json().put("dryRun", isDryRun).put("underWay", goesOn).put("node", node.id());
            terminal.println(json ? Json.indented(data.put("moves", List.of())) : result);
            return ExitCode.OK;
        }

        @Override
        boolean isUnderWay(ClusterReport report) {
            Shard shard = report.shard(what);
            return shard != null && shard.weight() == 0;
        }

        @Override
        Growth wanted(ClusterObserver observer, ClusterReport report) throws IOException {
            return new Growth(Resizing.remove(report.topology(), what, maxRate()));
        }
    }
}
