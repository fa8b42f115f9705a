package dev.torc.app.cluster;

import static java.util.stream.Collectors.joining;

import dev.torc.app.growth.KeyUsage;
import dev.torc.commands.feature.combinations.Combination;
import dev.torc.commands.feature.combinations.NamePattern;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.terminal.TextTable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code torc cluster combinations}: shows and edits the table from which placement rules are derived. */
@Command(name = "combinations", description = "List the keys that clients have used together on the only shard.")
final class CombinationsCommand extends ClusterCommand.Looking {
    @Option(names = "--forget", paramLabel = "ID", description = "drop a combination until a client uses it again")
    private @Nullable String forgotten;

    @Override
    int run(ClusterObserver observer, ClusterReport report) throws IOException {
        KeyUsage usage = SecondShard.usage(report, access.nodes());
        if (forgotten != null) {
            if (!usage.forget(forgotten)) {
                throw new IOException("no combination has the ID " + forgotten);
            }
            terminal.println("Forgot " + forgotten + ". Placement rules are unchanged.");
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
