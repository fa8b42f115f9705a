package dev.torc.follow.apply;

import dev.torc.follow.rules.Rule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The name of a source's log in the shards' marks. It is a digest of all that the marks rely on. So a follower needs no
 * state to find out what has changed since the marks were written, also while no follower ran.
 *
 * <p>The name has a digest of the log's origin, and one for each of {@value #GROUPS} groups of tables. A table's group
 * follows from its name. Marks have no room for a digest of each table.
 *
 * @param byTable what was digested of each table
 */
public record LogName(String text, Map<String, String> byTable) {
    private static final int ORIGIN_LENGTH = 10;
    private static final int GROUPS = 17;
    private static final int GROUP_LENGTH = 5;

    /**
     * @param origin changes whenever offsets would mean something else
     * @param facts changes whenever a table's rows may have changed without an event
     */
    public static LogName of(String origin, List<Rule> rules, Function<Rule, String> facts) {
        Map<String, String> byTable = new HashMap<>();
        rules.forEach(rule -> byTable.put(rule.table(), rule.meaning() + facts.apply(rule)));
        StringBuilder text = new StringBuilder(Digest.of(origin).text(ORIGIN_LENGTH));
        for (int i = 0; i < GROUPS; i++) {
            int group = i;
            List<String> tables = rules.stream()
                    .filter(rule -> groupOf(rule) == group)
                    .map(rule -> byTable.getOrDefault(rule.table(), ""))
                    .sorted()
                    .toList();
            text.append(Digest.of(tables.toString()).text(GROUP_LENGTH));
        }
        return new LogName(text.toString(), byTable);
    }

    private static int groupOf(Rule rule) {
        return Math.floorMod(rule.table().hashCode(), GROUPS);
    }

    /** Whether the offsets of another log count in this one. */
    public boolean hasOriginOf(String other) {
        return text.regionMatches(0, other, 0, ORIGIN_LENGTH);
    }

    /** Like {@link #agreesOn(Rule, String)}, but without regard to the other tables of the group. */
    boolean agreesOn(Rule rule, LogName other) {
        return hasOriginOf(other.text) && Objects.equals(byTable.get(rule.table()), other.byTable.get(rule.table()));
    }

    /** Whether another log had the same rules and the same facts for a table's group. */
    public boolean agreesOn(Rule rule, String other) {
        int at = ORIGIN_LENGTH + groupOf(rule) * GROUP_LENGTH;
        return hasOriginOf(other) && text.regionMatches(at, other, at, GROUP_LENGTH);
    }
}
