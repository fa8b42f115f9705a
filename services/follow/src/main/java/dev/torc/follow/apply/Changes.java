package dev.torc.follow.apply;

import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** What some events invalidate. Unlike a {@link ChangeBatch}, it can be kept and applied later, or twice. */
public final class Changes {

    private record ChangedRow(Rule rule, Row row) {}

    private final List<ChangedRow> rows = new ArrayList<>();
    private final Set<Rule> tables = new LinkedHashSet<>();

    /** Stands for the memory that the rows take. */
    private long weight;

    public static Changes ofTables(Collection<Rule> rules) {
        Changes changes = new Changes();
        changes.addTables(rules);
        return changes;
    }

    public void addRow(Rule rule, Row row) {
        rows.add(new ChangedRow(rule, row));
        weight += 100;
        for (String column : rule.columns()) {
            weight += 50 + Objects.requireNonNullElse(row.text(column), "").length();
        }
    }

    public void addTables(Collection<Rule> rules) {
        tables.addAll(rules);
    }

    public void addAll(Changes others) {
        rows.addAll(others.rows);
        tables.addAll(others.tables);
        weight += others.weight;
    }

    public boolean isEmpty() {
        return rows.isEmpty() && tables.isEmpty();
    }

    /** Returns about how many bytes the rows take. */
    public long weight() {
        return weight;
    }

    /** Replaces the rows by their whole tables. */
    public void coarsen() {
        rows.forEach(row -> tables.add(row.rule));
        rows.clear();
        weight = 0;
    }

    public void addTo(ChangeBatch batch) {
        rows.forEach(row -> batch.addRow(row.rule, row.row));
        tables.forEach(batch::addTable);
    }
}
