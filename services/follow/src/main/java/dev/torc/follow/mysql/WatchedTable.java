package dev.torc.follow.mysql;

import dev.torc.follow.rules.Rule;
import dev.torc.follow.schema.ForeignKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** A table whose changes matter: it has rules, or foreign keys carry its changes on to a table that has. */
final class WatchedTable {
    /** A table's name with its schema. Both are in small letters if the server ignores their case. */
    record Name(String schema, String table) {
        @Override
        public String toString() {
            return schema + "." + table;
        }
    }

    final Name name;
    final List<Rule> rules = new ArrayList<>();
    final List<ForeignKey> referrers = new ArrayList<>();

    /** By their names in small letters. Empty if the catalog does not show the table. */
    final Map<String, Column> columns = new HashMap<>();

    /** MariaDB logs a delete in a system-versioned table as an update. */
    boolean keepsHistory;

    WatchedTable(Name name) {
        this.name = name;
    }

    /** Returns a column's name as this package keeps it. */
    static String folded(String column) {
        return column.toLowerCase(Locale.ROOT);
    }

    /** Returns the columns whose values the rules and the foreign keys need. */
    Set<String> neededColumns() {
        Set<String> needed = new HashSet<>();
        rules.forEach(rule -> rule.columns().forEach(column -> needed.add(folded(column))));
        referrers.forEach(key -> needed.addAll(key.parentColumns()));
        return needed;
    }
}
