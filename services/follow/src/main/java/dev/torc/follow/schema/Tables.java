package dev.torc.follow.schema;

import dev.torc.follow.rules.Rule;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a source knows of a MySQL server's tables. A table's name is {@code DATABASE.TABLE}, and a column's is
 * lowercase.
 */
public interface Tables {
    List<Rule> rulesOf(String table);

    /** Returns the foreign keys that refer to a table and have an action. */
    List<ForeignKey> keysTo(String parent);

    /** Returns another text that applications write for a value, or the same. */
    String otherSpelling(String table, String column, String text);

    /**
     * Whether all rows that refer to a value have the same text for it. A collation may take {@code A} for {@code a}.
     */
    boolean isMatchedExactly(String table, String column, String text);

    /** Whether the log has a delete as an update, as in MariaDB's system-versioned tables. */
    default boolean keepsHistory(String table) {
        return false;
    }

    /** Returns the rules of a table, and of all tables that its changes can reach through foreign keys. */
    default Set<Rule> reachedRules(String table) {
        Set<String> seen = new HashSet<>(List.of(table));
        for (Deque<String> next = new ArrayDeque<>(seen); !next.isEmpty(); ) {
            keysTo(next.remove()).stream()
                    .map(ForeignKey::child)
                    .filter(seen::add)
                    .forEach(next::add);
        }
        return seen.stream().flatMap(each -> rulesOf(each).stream()).collect(Collectors.toSet());
    }
}
