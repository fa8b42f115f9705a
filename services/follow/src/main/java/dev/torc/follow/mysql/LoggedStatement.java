package dev.torc.follow.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.follow.rules.Rule;
import dev.torc.follow.schema.Ddl;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A statement in the binary log, and the watched tables that it changes. */
final class LoggedStatement {
    private final String text;
    private final Ddl ddl;

    /** @param schema the session's default */
    LoggedStatement(String schema, byte[] sql) {
        text = new String(sql, UTF_8);
        ddl = new Ddl(text, schema);
    }

    String text() {
        return text;
    }

    boolean hidesRows() {
        return ddl.hidesRows();
    }

    /** Whether the catalog has to be read again for a table. */
    boolean concerns(WatchedTable table) {
        return ddl.steps().stream().anyMatch(step -> names(step, table));
    }

    /** Returns the rules whose values the statement may have changed. */
    Set<Rule> outdated(Catalog catalog) {
        Set<Rule> rules = new HashSet<>();
        for (Ddl.Step step : ddl.steps()) {
            for (WatchedTable table : catalog.tables()) {
                if (names(step, table)) {
                    rules.addAll(outdated(step, table, catalog));
                }
            }
        }
        return rules;
    }

    private static Collection<Rule> outdated(Ddl.Step step, WatchedTable table, Catalog catalog) {
        return switch (step) {
            case Ddl.Created created when !created.isNew() -> List.of();
            case Ddl.KeyAdded _ -> List.of();
            case Ddl.Altered _ -> table.rules;
            // Earlier events may have been read without a foreign key that this step has removed or moved.
            default -> catalog.reachedRules(table.name.toString());
        };
    }

    private static boolean names(Ddl.Step step, WatchedTable table) {
        String name = table.name.toString();
        return switch (step) {
            case Ddl.DatabaseDropped(String database) -> mayEqual(database, table.name.schema());
            case Ddl.Renamed(String from, String to) -> mayEqual(from, name) || mayEqual(to, name);
            default -> mayEqual(step.table(), name);
        };
    }

    /** The client's character set may be any, so names are compared only up to their first character beyond ASCII. */
    private static boolean mayEqual(String written, String actual) {
        int ascii = (int) actual.chars().takeWhile(c -> c < 128).count();
        return ascii == actual.length()
                ? written.equalsIgnoreCase(actual)
                : written.length() > ascii && written.regionMatches(true, 0, actual, 0, ascii);
    }
}
