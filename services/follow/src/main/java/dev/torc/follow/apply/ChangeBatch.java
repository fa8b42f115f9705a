package dev.torc.follow.apply;

import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.Template;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** What some changes invalidate, each name once. A source fills it, and the follower empties it. */
public final class ChangeBatch {
    /** From so many changed rows of a table in one transaction on, the whole table is invalidated instead of rows. */
    public static final int HUGE_ROWS = 100_000;

    /** A key or tag with more columns that have two spellings invalidates its table. */
    private static final int AMBIGUOUS_COLUMNS_MAX = 8;

    private static final int NAMES_MAX = 10_000;
    private static final long CHARACTERS_MAX = 4 << 20;

    private final Map<Integer, Set<String>> keys = new LinkedHashMap<>();
    private final Set<String> tags = new LinkedHashSet<>();
    private final Map<String, Rule> tables = new LinkedHashMap<>();
    private int names;
    private long characters;
    private long rows;

    /** Counts a changed row. */
    public void countRow() {
        rows++;
    }

    /** Adds the keys and tags of a row's old or new values, in every combination of their spellings. */
    public void addRow(Rule rule, Row row) {
        add(rule, rule.keys(), row, keys.computeIfAbsent(rule.database(), _ -> new LinkedHashSet<>()));
        add(rule, rule.tags(), row, tags);
    }

    private void add(Rule rule, List<Template> templates, Row row, Set<String> known) {
        for (Template template : templates) {
            List<String> ambiguous = new ArrayList<>(0);
            for (String column : template.columns()) {
                if (!Objects.equals(row.text(column), row.otherSpelling(column)) && !ambiguous.contains(column)) {
                    ambiguous.add(column);
                }
            }
            if (ambiguous.size() > AMBIGUOUS_COLUMNS_MAX) {
                addTable(rule);
            } else {
                addSpellings(template, row, ambiguous, known);
            }
        }
    }

    private void addSpellings(Template template, Row row, List<String> ambiguous, Set<String> known) {
        for (int combination = 0; combination < 1 << ambiguous.size(); combination++) {
            int respelled = combination; // a bit for each ambiguous column
            String name = template.of(column -> {
                int index = ambiguous.indexOf(column);
                return index >= 0 && (respelled >> index & 1) != 0 ? row.otherSpelling(column) : row.text(column);
            });
            if (name != null && known.add(name)) {
                names++;
                characters += name.length();
            }
        }
    }

    /** Adds all values of a table. This is the safe answer to a change whose row is not known. */
    public void addTable(Rule rule) {
        tables.putIfAbsent(rule.table(), rule);
    }

    /** Whether the source should stop adding. */
    public boolean isFull() {
        return names >= NAMES_MAX || characters >= CHARACTERS_MAX;
    }

    /** Returns the keys of all databases together. */
    public Set<String> keys() {
        Set<String> all = new LinkedHashSet<>();
        keys.values().forEach(all::addAll);
        return all;
    }

    /** Returns the keys for each {@link Rule#database}. */
    Map<Integer, Set<String>> keysByDatabase() {
        return keys;
    }

    public Set<String> tags() {
        return tags;
    }

    public List<Rule> tables() {
        return List.copyOf(tables.values());
    }

    public long rows() {
        return rows;
    }

    /** Forgets rows, keys and tags. Tables stay. */
    void clearRows() {
        keys.clear();
        tags.clear();
        names = 0;
        characters = 0;
        rows = 0;
    }

    void clearTables() {
        tables.clear();
    }
}
