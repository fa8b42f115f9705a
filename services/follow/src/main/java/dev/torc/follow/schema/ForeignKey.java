package dev.torc.follow.schema;

import java.util.Collections;
import java.util.List;

/**
 * A foreign key of MySQL. Columns are in lowercase, and tables are {@code DATABASE.TABLE}.
 *
 * @param name empty if the database has chosen it
 * @param columns of the child; empty if they are not known
 * @param parentColumns empty if they are not known
 */
public record ForeignKey(
        String name,
        String child,
        List<String> columns,
        String parent,
        List<String> parentColumns,
        Action onDelete,
        Action onUpdate) {
    /** What happens to the child's rows. */
    public enum Action {
        NONE,
        CASCADE,
        /** SET NULL or SET DEFAULT. */
        SET
    }

    public boolean changesRows() {
        return onDelete != Action.NONE || onUpdate != Action.NONE;
    }

    /** Whether an action may update one of some columns of the child. An empty list stands for unknown ones. */
    boolean mayChange(List<String> some) {
        return some.isEmpty() || columns.isEmpty() || !Collections.disjoint(columns, some);
    }

    public ForeignKey withTableRenamed(String from, String to) {
        return new ForeignKey(
                name,
                child.equals(from) ? to : child,
                columns,
                parent.equals(from) ? to : parent,
                parentColumns,
                onDelete,
                onUpdate);
    }

    public ForeignKey withColumnRenamed(String table, String from, String to) {
        return new ForeignKey(
                name,
                child,
                child.equals(table) ? renamed(columns, from, to) : columns,
                parent,
                parent.equals(table) ? renamed(parentColumns, from, to) : parentColumns,
                onDelete,
                onUpdate);
    }

    private static List<String> renamed(List<String> names, String from, String to) {
        return names.stream().map(name -> name.equals(from) ? to : name).toList();
    }
}
