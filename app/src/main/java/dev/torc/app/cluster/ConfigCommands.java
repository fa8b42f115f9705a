package dev.torc.app.cluster;

import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.settings.Setting;
import dev.torc.settings.Settings;
import dev.torc.terminal.CommandGroup;
import dev.torc.terminal.Json;
import dev.torc.terminal.TextTable;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc cluster config}: the settings that apply to all nodes. */
@Command(
        name = "config",
        description = "Show or change the settings of all nodes, present and future.",
        footer = {
            "",
            "A cluster-wide value survives restarts, and overrides each node's own. Examples:",
            "  torc cluster config set maxmemory-policy noeviction",
            "  torc cluster config get",
            "  torc cluster config unset maxmemory-policy"
        },
        subcommands = {ConfigCommands.Get.class, ConfigCommands.Assign.class, ConfigCommands.Unset.class})
final class ConfigCommands extends CommandGroup {
    private static final int CHANGE_MS = 30_000;

    abstract static class Action extends ClusterCommand.Looking {
        /** Reads the settings of the running nodes, and reports those that cannot be asked. */
        List<NodeSettings> read(ClusterReport report, List<String> names) throws IOException {
            List<NodeSettings> nodes =
                    NodeSettings.readAll(NodeSettings.running(report), access.nodes(), names, terminal::fail);
            if (nodes.isEmpty()) {
                throw new IOException("no node could be asked. See torc cluster status");
            }
            return nodes;
        }

        /** Sends TORC CONFIG to one node, which replies when all running nodes have the change. */
        int change(ClusterReport report, String action, String name, String... value) throws IOException {
            if (report.pulses().isEmpty()) {
                throw new IOException("no node answers. See torc cluster status");
            }
            Node node = report.nodes().stream()
                    .filter(each -> report.state(each) != NodeState.DOWN && report.state(each) != NodeState.ISOLATED)
                    .findFirst()
                    .orElseThrow(() -> new IOException("no node reaches the managers. See torc cluster status"));
            try (NodeClient client = access.nodes().connect(node, CHANGE_MS)) {
                client.ask(Stream.concat(Stream.of("TORC", "CONFIG", action, name), Stream.of(value))
                        .toArray());
            } catch (RefusedException e) {
                if (!e.error().startsWith("PARTIAL ")) {
                    throw e;
                }
                terminal.println(e.error().replaceFirst("PARTIAL", "Warning:"));
            }
            String ownName = ownName(name);
            List<Row> rows = Row.of(read(report, List.of(ownName)), List.of(ownName));
            print(rows);
            if (value.length > 0 && !rows.stream().allMatch(Row::isClusterWide)) {
                terminal.fail("the value is stored, but not in force on every node. Their logs say why");
                return ExitCode.SOFTWARE;
            }
            return ExitCode.OK;
        }

        void print(List<Row> rows) {
            TextTable table = TextTable.ofWords().row("setting", "value", "source", "nodes");
            rows.forEach(row -> table.row(
                    row.name,
                    SettingProblems.quoted(row.value),
                    row.source(),
                    row.nodes.size() > 3 ? Plural.of(row.nodes.size(), "node") : String.join(", ", row.nodes)));
            table.lines().forEach(terminal::println);
        }
    }

    /** The nodes on which a setting has one value. */
    record Row(String name, String value, boolean isClusterWide, List<String> nodes) {
        static List<Row> of(List<NodeSettings> nodes, Collection<String> names) {
            List<Row> rows = new ArrayList<>();
            for (String name : names) {
                Map<String, Row> byValue = new LinkedHashMap<>();
                if (SettingProblems.clusterWide(nodes).get(name) instanceof String common) {
                    byValue.put(common, new Row(name, common, true, new ArrayList<>()));
                }
                for (NodeSettings node : nodes) {
                    if (node.values().get(name) instanceof String value) {
                        byValue.computeIfAbsent(value, _ -> new Row(name, value, false, new ArrayList<>()))
                                .nodes
                                .add(node.node().address());
                    }
                }
                rows.addAll(byValue.values());
            }
            return rows;
        }

        String source() {
            return isClusterWide ? "cluster" : "node";
        }
    }

    /** Resolves an alias. An unknown name is left to the nodes, which may be newer. */
    private static String ownName(String name) {
        return new Settings(".").find(name) instanceof Setting<?> setting ? setting.name() : name;
    }

    @Command(name = "get", description = "List the cluster-wide settings, or one setting's value on every node.")
    static final class Get extends Action {
        @Parameters(paramLabel = "NAME", arity = "0..1", description = "a name from docs/settings.md")
        private @Nullable String name;

        @Option(names = "--json", description = "for programs")
        private boolean json;

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            if (name != null && new Settings(".").isSensitive(name)) {
                throw new IOException(name + " is a secret. Use CONFIG GET on a node to see it");
            }
            List<String> names = name == null ? List.of() : List.of(ownName(name));
            List<NodeSettings> nodes = read(report, names);
            List<Row> rows = Row.of(
                    nodes, name == null ? SettingProblems.clusterWide(nodes).keySet() : names);
            if (rows.isEmpty() && name != null) {
                throw new IOException("there is no setting '" + name + "'. See docs/settings.md");
            }
            if (json) {
                terminal.println(Json.indented(rows.stream()
                        .map(row -> new Json()
                                .put("setting", row.name)
                                .put("value", row.value)
                                .put("source", row.source())
                                .put("nodes", row.nodes))
                        .toList()));
            } else if (rows.isEmpty()) {
                terminal.println("There are no cluster-wide settings. To add one: torc cluster config set NAME VALUE");
            } else {
                print(rows);
            }
            return ExitCode.OK;
        }
    }

    @Command(name = "set", description = "Change a setting on all nodes, present and future.")
    static final class Assign extends Action {
        @Parameters(index = "0", paramLabel = "NAME", description = "a name from docs/settings.md")
        private String name = "";

        @Parameters(index = "1", paramLabel = "VALUE", description = "as for CONFIG SET; quote it if it has spaces")
        private String value = "";

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            return change(report, "SET", name, value);
        }
    }

    @Command(name = "unset", description = "Remove a cluster-wide setting, so that each node uses its own value again.")
    static final class Unset extends Action {
        @Parameters(paramLabel = "NAME", description = "a name from torc cluster config get")
        private String name = "";

        @Override
        int run(ClusterObserver observer, ClusterReport report) throws IOException {
            return change(report, "UNSET", name);
        }
    }
}
