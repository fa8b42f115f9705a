package dev.torc.follow.mysql;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** What some events invalidate. Unlike a {@link ChangeBatch}, it can be kept and applied later, or twice. */
final class Changes {
    /** Most spellings of one row. */
    static final int SPELLINGS_MAX = 64;

    private record ChangedRow(Rule rule, Row row) {}

    private final List<ChangedRow> rows = new ArrayList<>();
    private final Set<Rule> tables = new HashSet<>();

    /** Stands for the memory that the rows take. */
    private long weight;

    void addRow(Rule rule, Row row) {
        rows.add(new ChangedRow(rule, row));
        weight += 100;
        for (String column : rule.columns()) {
            weight += 50 + Objects.requireNonNullElse(row.text(column), "").length();
        }
    }

    void addTables(Collection<Rule> rules) {
        tables.addAll(rules);
    }

    void addAll(Changes others) {
        rows.addAll(others.rows);
        tables.addAll(others.tables);
        weight += others.weight;
    }

    boolean isEmpty() {
        return rows.isEmpty() && tables.isEmpty();
    }

    /** Returns about how many bytes the rows take. */
    long weight() {
        return weight;
    }

    /** Replaces the rows by their whole tables. */
    void coarsen() {
        rows.forEach(row -> tables.add(row.rule));
        rows.clear();
        weight = 0;
    }

    void addTo(ChangeBatch batch) {
        rows.forEach(row -> batch.addRow(row.rule, row.row));
        tables.forEach(batch::addTable);
    }
}
