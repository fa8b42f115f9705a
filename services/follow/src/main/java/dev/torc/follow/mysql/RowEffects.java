package dev.torc.follow.mysql;

import dev.torc.follow.mysql.WatchedTable.Action;
import dev.torc.follow.mysql.WatchedTable.ForeignKey;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds what one changed row invalidates, also through foreign keys. InnoDB logs nothing for the rows that their
 * actions change. Of such rows only the foreign key's columns are known. A rule that needs other columns loses its
 * whole table.
 */
final class RowEffects {
    private record Step(ForeignKey key, boolean isDelete) {}

    private final Changes changes;
    private final Set<Step> taken = new HashSet<>();
    private final Set<Step> takenBlindly = new HashSet<>();

    RowEffects(Changes changes) {
        this.changes = changes;
    }

    void inserted(WatchedTable table, RowImage row) {
        invalidate(table, row);
    }

    void deleted(WatchedTable table, RowImage row) {
        invalidate(table, row);
        for (ForeignKey key : table.referrers) {
            if (key.onDelete() != Action.NONE) {
                follow(new Step(key, true), table, row, row);
            }
        }
    }

    void updated(WatchedTable table, RowImage before, RowImage after, Collection<String> changed) {
        if (table.keepsHistory) {
            deleted(table, before);
        } else {
            invalidate(table, before);
        }
        invalidate(table, after);
        for (ForeignKey key : table.referrers) {
            if (key.onUpdate() != Action.NONE && !Collections.disjoint(key.parentColumns(), changed)) {
                follow(new Step(key, false), table, before, after);
            }
        }
    }

    /** Foreign keys may form circles. So a step is taken a second time without values, and no third time. */
    private void follow(Step step, WatchedTable parent, RowImage before, RowImage after) {
        boolean isFirst = taken.add(step);
        if (!isFirst && !takenBlindly.add(step)) {
            return;
        }
        ForeignKey key = step.key;
        RowImage old = isFirst ? referring(key, parent, before) : new RowImage();
        if ((step.isDelete ? key.onDelete() : key.onUpdate()) == Action.SET_NULL) {
            RowImage nulls = new RowImage();
            key.columns().forEach(column -> nulls.put(column, new RowImage.Value(null)));
            updated(key.child(), old, nulls, key.columns());
        } else if (step.isDelete) {
            deleted(key.child(), old);
        } else {
            updated(key.child(), old, isFirst ? referring(key, parent, after) : old, key.columns());
        }
    }

    /** Returns what is known of the rows that refer to a parent's row. They may spell a text differently. */
    private static RowImage referring(ForeignKey key, WatchedTable parent, RowImage row) {
        RowImage child = new RowImage();
        for (int i = 0; i < key.columns().size(); i++) {
            Column column = parent.columns.get(key.parentColumns().get(i));
            if (column != null && column.hasOneSpelling()) {
                child.put(key.columns().get(i), row.get(key.parentColumns().get(i)));
            }
        }
        return child;
    }

    private void invalidate(WatchedTable table, RowImage image) {
        for (Rule rule : table.rules) {
            List<Row> rows = image.rowsFor(rule, table);
            if (rows.isEmpty()) {
                changes.addTables(List.of(rule));
            }
            rows.forEach(row -> changes.addRow(rule, row));
        }
    }
}
