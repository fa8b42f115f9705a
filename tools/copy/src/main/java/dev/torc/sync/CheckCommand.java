package dev.torc.sync;

import dev.torc.copy.Losses;
import dev.torc.copy.scan.Filter;
import dev.torc.copy.scan.FilterOptions;
import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.VisibleText;
import dev.torc.text.Plural;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc sync check}: compares two servers or clusters key by key. */
@Command(
        name = "check",
        description = "Compare all keys and functions on both sides, and list the differences.",
        footer = {
            "",
            "Both sides may be in use: a key counts only if it differs several times within two seconds.",
            "Exit code: 0 both are equal, 1 they differ or a side does not answer."
        })
final class CheckCommand extends TerminalCommand {
    @Mixin
    private ServerOptions from = SyncCommand.source();

    @Mixin
    private ServerOptions to = SyncCommand.target();

    @Mixin
    private FilterOptions keys = new FilterOptions();

    @Option(names = "--show", paramLabel = "N", description = "maximum differences to list (default: ${DEFAULT-VALUE})")
    private int shown = 20;

    @Override
    protected int work() throws IOException {
        Filter filter = keys.filter(terminal);
        ProgressLine line = terminal.progress();
        try (Comparison comparison = new Comparison(
                from.cluster(),
                to.cluster(),
                filter,
                Set.of(),
                new Losses(),
                count -> line.showIfDue(() -> Plural.grouped(count, "key") + " compared"))) {
            comparison.compareAll(true);
            comparison.confirm();
            List<String> definitions = new ArrayList<>(comparison.compareFunctions());
            definitions.addAll(comparison.compareRules());
            definitions.addAll(comparison.compareIndexes());
            long count = comparison.count() + definitions.size();
            line.end();
            definitions.forEach(definition -> terminal.println(VisibleText.of(definition)));
            comparison.lines(Math.max(0, shown)).forEach(terminal::println);
            terminal.println(Plural.grouped(comparison.keys(), "key") + " compared, "
                    + Plural.grouped(count, "differs", "differ"));
            return count == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
        } finally {
            line.end();
        }
    }
}
