package dev.torc.copy.scan;

import dev.torc.terminal.Terminal;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options {@code --db} and {@code --match}. A picocli mixin. */
public final class FilterOptions {
    @Option(names = "--db", paramLabel = "N", description = "only this database (default: all)")
    private @Nullable Integer database;

    @Option(names = "--match", paramLabel = "PATTERN", description = "only keys that match this pattern, as in SCAN")
    private String pattern = "";

    public Filter filter(Terminal terminal) {
        if (database != null && database < 0) {
            throw terminal.wrongOption("--db " + database + " (expected: 0 or more)");
        }
        return new Filter(database, new String(pattern.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    }

    /** Returns {@code --db} with a space before it, or an empty text. */
    public String databaseOption() {
        return database == null ? "" : " --db " + database;
    }

    public String pattern() {
        return pattern;
    }
}
