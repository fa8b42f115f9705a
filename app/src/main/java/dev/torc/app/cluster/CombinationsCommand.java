package dev.torc.app.cluster;

import static java.util.stream.Collectors.joining;

import dev.torc.app.growth.KeyUsage;
import dev.torc.commands.feature.combinations.Combination;
import dev.torc.commands.feature.combinations.NamePattern;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.terminal.TextTable;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code torc cluster combinations}: shows and edits the table from which placement rules are derived. */
@Command(name = "combinations", description = "List the keys that clients have used together on the only shard.")
final class CombinationsCommand extends ClusterCommand.Looking {
    @Option(
            names = "--forget",
            split = ",",
            paramLabel = "ID",
            description = "drop combinations until a client uses them again")
    private List<String> forgotten = List.of();

    @Override
    int run(ClusterObserver observer, ClusterReport report) throws IOException {
        KeyUsage usage = SecondShard.usage(report, access.nodes());
        if (!forgotten.isEmpty()) {
            for (String id : forgotten) {
                if (!usage.forget(id)) {
                    throw new IOException("no combination has the ID " + id);
                }
            }
            terminal.println("Forgot " + String.join(", ", forgotten) + ". Placement rules are unchanged.");
            return ExitCode.OK;
        }
        TextTable table = TextTable.ofWords().row("id", "database", "need", "keys", "first used by");
        for (Combination each : usage.combinations()) {
            table.row(
                    each.id(),
                    Integer.toString(each.db()),
                    each.need().word(),
                    each.keys().stream().map(NamePattern::toString).collect(joining(", ")),
                    each.origin());
        }
        table.lines().forEach(terminal::println);
        return ExitCode.OK;
    }
}
