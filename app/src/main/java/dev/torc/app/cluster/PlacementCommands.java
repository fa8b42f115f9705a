package dev.torc.app.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.app.growth.KeyUsage;
import dev.torc.commands.feature.combinations.NamePattern;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.nodes.NodeClient;
import dev.torc.store.hashing.PlacementRules;
import dev.torc.store.hashing.PlacementRules.Group;
import dev.torc.terminal.CommandGroup;
import dev.torc.terminal.Json;
import dev.torc.terminal.TextTable;
import dev.torc.terminal.UsageException;
import dev.torc.topology.Node;
import dev.torc.topology.RuleChange;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code torc cluster placement}: the rules that keep keys on one shard. */
@Command(
        name = "placement",
        description = "Show or change the rules that keep keys together on one shard.",
        footer = {
            "",
            "In a prefix or key, \\xNN stands for a byte.",
            "",
            "Examples:",
            "  torc cluster placement add --prefix queue: --key schedule",
            "  torc cluster placement add --database 2 --prefix ''",
            "  torc cluster placement list"
        },
        subcommands = {
            PlacementCommands.Show.class,
            PlacementCommands.Add.class,
            PlacementCommands.Remove.class,
            PlacementCommands.Cancel.class
        })
final class PlacementCommands extends CommandGroup {
    private static List<String> lines(Topology topology, List<Group> groups) {
        List<String> lines = new ArrayList<>(table(topology, groups));
        if (topology.ruleChange() instanceof RuleChange change) {
            lines.add("Keys are moving " + (change.gathers() ? "to" : "from") + " slot " + change.pivot()
                    + " for a change of the rules. To undo it: torc cluster placement cancel");
        }
        return lines;
    }

    private static List<String> table(Topology topology, List<Group> groups) {
        if (groups.isEmpty()) {
            return List.of("There are no placement rules. To add one: torc cluster placement add --prefix PREFIX");
        }
        TextTable table = TextTable.ofWords().row("database", "slot", "shard", "prefixes", "keys");
        for (Group group : groups) {
            table.row(
                    Integer.toString(group.db()),
                    Integer.toString(group.slot()),
                    topology.shard(group.slot()).id(),
                    ((group.names().identifiers() ? "(identifiers) " : "")
                                    + quoted(group.names().prefixes()))
                            .strip(),
                    quoted(group.names().keys()));
        }
        return table.lines();
    }

    private static List<Group> groups(Topology topology) {
        return PlacementRules.parse(topology.rules()).groups();
    }

    private static String quoted(List<String> names) {
        return names.stream().map(NamePattern::quote).collect(Collectors.joining(" "));
    }

    private static List<String> decoded(List<String> names) {
        return names.stream()
                .map(name -> new String(name.getBytes(ISO_8859_1), UTF_8))
                .toList();
    }

    @Command(name = "list", description = "List the placement rules and their shards.")
    static final class Show extends ClusterCommand.Showing {
        @Option(names = "--database", paramLabel = "N", description = "only the rules of this database")
        private int database = -1;

        private List<Group> shown(ClusterReport report) {
            return groups(report.topology()).stream()
                    .filter(group -> database < 0 || group.db() == database)
                    .toList();
        }

        @Override
        List<String> lines(ClusterReport report) {
            return PlacementCommands.lines(report.topology(), shown(report));
        }

        @Override
        Object data(ClusterReport report) {
            return shown(report).stream()
                    .map(group -> new Json()
                            .put("db", group.db())
                            .put("slot", group.slot())
                            .put("shard", report.topology().shard(group.slot()).id())
                            .put("prefixes", decoded(group.names().prefixes()))
                            .put("keys", decoded(group.names().keys()))
                            .put("identifiers", group.names().identifiers()))
                    .toList();
        }
    }

    abstract static class Action extends ClusterCommand.Looking {
        /** The reply comes when all keys have moved. */
        private static final int REPLY_MS = 24 * 3_600_000;

        int ask(List<?> words, ClusterObserver observer, ClusterReport report) throws IOException {
            Node node = report.topology().shards().stream()
                    .map(report.topology()::primary)
                    .filter(each -> report.state(each) != NodeState.DOWN && report.state(each) != NodeState.ISOLATED)
                    .findFirst()
                    .orElseThrow(() -> new IOException("no primary reaches the managers. See torc cluster status"));
            try (NodeClient client = access.nodes().connect(node, REPLY_MS)) {
                client.ask(words.toArray());
            }
            Topology topology = observer.look().topology();
            lines(topology, groups(topology)).forEach(terminal::println);
            return ExitCode.OK;
        }
    }

    abstract static class Change extends Action {
        @Option(names = "--database", paramLabel = "N", description = "the database (default: 0)")
        int database;

        @Option(names = "--prefix", paramLabel = "PREFIX", description = "keys that begin with it; '' for all keys")
        private List<String> prefixes = new ArrayList<>();

        @Option(names = "--key", paramLabel = "KEY", description = "the key with exactly this name")
        private List<String> keys = new ArrayList<>();

        @Option(names = "--identifiers", description = "keys that begin with a number, a UUID or a digest")
        private boolean identifiers;

        List<NamePattern> patterns() {
            List<NamePattern> patterns = new ArrayList<>(identifiers ? List.of(NamePattern.IDENTIFIERS) : List.of());
            prefixes.forEach(prefix -> patterns.add(NamePattern.prefix(NamePattern.unescape(prefix))));
            keys.forEach(key -> patterns.add(NamePattern.key(NamePattern.unescape(key))));
            return patterns;
        }

        int send(String action, ClusterObserver observer, ClusterReport report) throws IOException {
            if (patterns().isEmpty()) {
                throw new UsageException("no keys are named (expected: --prefix, --key or --identifiers)");
            }
            return ask(KeyUsage.placement(action, database, patterns()), observer, report);
        }
    }

    @Command(name = "cancel", description = "Undo the change that is moving keys, for example to a full shard.")
    static final class Cancel extends Action {
        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            return ask(List.of("TORC", "PLACEMENT", "CANCEL"), observer, report);
        }
    }

    @Command(name = "add", description = "Keep the keys with these prefixes and names together on one shard.")
    static final class Add extends Change {
        @Option(names = "--force", description = "add the rule even if most of the data would move to one shard")
        private boolean isForced;

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            List<Node> primaries = report.topology().shards().stream()
                    .map(report.topology()::primary)
                    .filter(NodeSettings.running(report)::contains)
                    .toList();
            if (!isForced && primaries.size() > 1) {
                Optional<String> objection = KeyUsage.objection(primaries, access.nodes(), database, patterns());
                if (objection.isPresent()) {
                    throw new IOException(objection.get() + "\nNothing was changed. To add it anyway, add --force");
                }
            }
            return send("ADD", observer, report);
        }
    }

    @Command(name = "remove", description = "Remove prefixes and names from the rules, so that their keys spread.")
    static final class Remove extends Change {
        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            return send("REMOVE", observer, report);
        }
    }
}
