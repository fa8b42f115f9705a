package dev.torc.follow.schema;

import dev.torc.follow.apply.Changes;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.schema.ForeignKey.Action;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds what one changed row invalidates, also through foreign keys. InnoDB logs nothing for the rows that their
 * actions change. Of such rows only the foreign key's columns are known. A rule that needs other columns loses its
 * whole table.
 */
public final class RowEffects {
    private record Step(ForeignKey key, boolean isDelete) {}

    private final Tables tables;
    private final Changes changes;
    private final Set<Step> taken = new HashSet<>();
    private final Set<Step> takenBlindly = new HashSet<>();

    public RowEffects(Tables tables, Changes changes) {
        this.tables = tables;
        this.changes = changes;
    }

    public void inserted(String table, RowImage row) {
        invalidate(table, row);
    }

    public void deleted(String table, RowImage row) {
        invalidate(table, row);
        tables.keysTo(table).forEach(key -> parentDeleted(key, row));
    }

    /** Adds what one foreign key changes after a delete, without the deleted row itself. */
    public void parentDeleted(ForeignKey key, RowImage row) {
        if (key.onDelete() != Action.NONE) {
            follow(new Step(key, true), row, row);
        }
    }

    public void updated(String table, RowImage before, RowImage after, Predicate<List<String>> mayChange) {
        if (tables.keepsHistory(table)) {
            deleted(table, before);
        } else {
            invalidate(table, before);
        }
        invalidate(table, after);
        for (ForeignKey key : tables.keysTo(table)) {
            if (mayChange.test(key.parentColumns())) {
                parentUpdated(key, before, after);
            }
        }
    }

    /** Adds what one foreign key changes after an update of the columns that it refers to. */
    public void parentUpdated(ForeignKey key, RowImage before, RowImage after) {
        if (key.onUpdate() != Action.NONE) {
            follow(new Step(key, false), before, after);
        }
    }

    /** Foreign keys may form circles. So a step is taken a second time without values, and no third time. */
    private void follow(Step step, RowImage before, RowImage after) {
        boolean isFirst = taken.add(step);
        if (!isFirst && !takenBlindly.add(step)) {
            return;
        }
        ForeignKey key = step.key;
        RowImage old = isFirst ? referring(key, before) : new RowImage();
        if ((step.isDelete ? key.onDelete() : key.onUpdate()) == Action.SET) {
            RowImage nulls = new RowImage();
            key.columns().forEach(column -> nulls.put(column, new RowImage.Value(null)));
            updated(key.child(), old, nulls, key::mayChange);
        } else if (step.isDelete) {
            deleted(key.child(), old);
        } else {
            updated(key.child(), old, isFirst ? referring(key, after) : old, key::mayChange);
        }
    }

    /** Returns what is known of the rows that refer to a parent's row. They may spell a text differently. */
    private RowImage referring(ForeignKey key, RowImage row) {
        RowImage child = new RowImage();
        for (int i = 0; i < Math.min(key.columns().size(), key.parentColumns().size()); i++) {
            String column = key.parentColumns().get(i);
            RowImage.Value value = row.get(column);
            String text = value == null ? null : value.text();
            if (text == null || tables.isMatchedExactly(key.parent(), column, text)) {
                child.put(key.columns().get(i), value);
            }
        }
        return child;
    }

    private void invalidate(String table, RowImage image) {
        Tables known = tables; // a row that waits for a replica must not keep this object alive
        for (Rule rule : tables.rulesOf(table)) {
            Row row = image.rowFor(rule);
            if (row == null) {
                changes.addTables(List.of(rule));
            } else {
                changes.addRow(
                        rule,
                        row.withSpellings(
                                (column, text) -> known.otherSpelling(table, column.toLowerCase(Locale.ROOT), text)));
            }
        }
    }
}
