package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.debezium.ForeignKey.Action;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Invalidates what one foreign key may have changed after an event of its parent. InnoDB logs nothing for these rows,
 * so their whole table goes, unless the foreign key's columns are all that its rule needs.
 */
final class Cascade {
    /** Only numbers are the same text in both tables. A collation may take {@code A} for {@code a}. */
    private static final Pattern INTEGER = Pattern.compile("-?\\d+");

    private final ForeignKey key;
    private final List<Rule> ofChild;
    private final List<Rule> behindDelete;
    private final List<Rule> behindUpdate;

    Cascade(ForeignKey key, Schema schema, List<Rule> rules) {
        this.key = key;
        this.ofChild = rulesOf(Set.of(key.child()), rules);
        this.behindDelete = rulesOf(schema.behind(key, key.onDelete() == Action.CASCADE), rules);
        this.behindUpdate = rulesOf(schema.behind(key, false), rules);
    }

    static List<Rule> rulesOf(Collection<String> tables, List<Rule> rules) {
        return rules.stream()
                .filter(rule -> tables.stream().anyMatch(table -> TopicLayout.endsWith(table, rule.table())))
                .toList();
    }

    /** @param changesKey whether a delete is the first half of an update of the primary key */
    void add(ChangeEvent event, boolean changesKey, ChangeBatch batch) {
        switch (event.kind()) {
            case DELETE -> {
                if (changesKey) {
                    addUpdate(batch);
                } else {
                    addDelete(rowOfChild(event), event, batch);
                }
            }
            case UPDATE -> {
                if (event.mayChange(key.parentColumns())) {
                    addUpdate(batch);
                }
            }
            case UNKNOWN, NOT_JSON -> {
                addDelete(null, event, batch);
                addUpdate(batch);
            }
            case INSERT, TRUNCATE, SNAPSHOT, MESSAGE, TOMBSTONE, NOTICE, SCHEMA_CHANGE -> {}
        }
    }

    private void addDelete(@Nullable Row row, ChangeEvent event, ChangeBatch batch) {
        if (key.onDelete() == Action.NONE) {
            return;
        }
        for (Rule rule : ofChild) {
            if (row != null && rule.columns().stream().allMatch(column -> indexOf(column) >= 0)) {
                Spellings.add(rule, row, event.vendor(), batch);
            } else {
                batch.addTable(rule);
            }
        }
        behindDelete.forEach(batch::addTable);
    }

    private void addUpdate(ChangeBatch batch) {
        if (key.onUpdate() != Action.NONE) {
            ofChild.forEach(batch::addTable);
            behindUpdate.forEach(batch::addTable);
        }
    }

    /** Returns the foreign key's columns in the children of a deleted row, or null if they are not sure. */
    private @Nullable Row rowOfChild(ChangeEvent event) {
        List<String> columns = key.parentColumns();
        if (columns.isEmpty() || columns.size() != key.columns().size()) {
            return null;
        }
        try {
            Row parent = event.oldRow(columns);
            boolean isSure = columns.stream()
                    .allMatch(column ->
                            INTEGER.matcher(String.valueOf(parent.text(column))).matches());
            return isSure ? column -> parent.text(columns.get(indexOf(column))) : null;
        } catch (UnusableException _) {
            return null;
        }
    }

    private int indexOf(String column) {
        return key.columns().indexOf(column.toLowerCase(Locale.ROOT));
    }
}
