package dev.torc.sync;

import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Terminal;
import dev.torc.terminal.VisibleText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc sync check}: compares two servers or clusters key by key. */
@Command(
        name = "check",
        description = "Compare every value, type and expiry time of two sides, and name the keys that differ.",
        footer = {
            "",
            "Both sides may be in use: a key counts only if it differs several times within two seconds.",
            "Exit code: 0 both are equal, 1 they differ or a side does not answer."
        })
final class CheckCommand implements Callable<Integer> {
    @Mixin
    private Sides sides = new Sides();

    @Option(names = "--db", paramLabel = "N", description = "only this database (default: all)")
    private @Nullable Integer database;

    @Option(names = "--match", paramLabel = "PATTERN", description = "only keys like this, as in SCAN")
    private String pattern = "";

    @Option(
            names = "--show",
            paramLabel = "N",
            description = "name so many keys that differ (default: ${DEFAULT-VALUE})")
    private int shown = 20;

    @Mixin
    private Terminal terminal = new Terminal();

    @Override
    public Integer call() {
        Filter filter =
                new Filter(database, new String(pattern.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        ProgressLine line = terminal.progress();
        try {
            Sides.Side from = sides.from(terminal);
            Sides.Side to = sides.to(terminal);
            try (Comparison comparison = new Comparison(from, to, filter, keys -> {
                if (line.due()) {
                    line.show(String.format(Locale.ROOT, "%,d keys compared", keys));
                }
            })) {
                return report(comparison.run(), line);
            }
        } catch (IOException e) {
            line.end();
            terminal.fail(e);
            return ExitCode.SOFTWARE;
        }
    }

    private int report(Comparison.Result result, ProgressLine line) {
        line.end();
        long count = result.differences().size() + result.more();
        int left = shown;
        for (Map.Entry<DatabaseKey, String> entry : result.differences().entrySet()) {
            if (left-- <= 0) {
                break;
            }
            DatabaseKey key = entry.getKey();
            terminal.out()
                    .println((key.database() == 0 ? "" : "database " + key.database() + " ") + printable(key) + ": "
                            + entry.getValue());
        }
        terminal.out().printf(Locale.ROOT, "%,d keys compared, %,d differ%n", result.keys(), count);
        terminal.out().flush();
        return count == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private static String printable(DatabaseKey key) {
        return VisibleText.of(new String(key.bytes(), StandardCharsets.UTF_8));
    }
}
