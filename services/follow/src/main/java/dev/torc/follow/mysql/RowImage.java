package dev.torc.follow.mysql;

import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a row before or after a change, by the columns' names in small letters. A column is missing if the
 * log lacks it, or if its value has no known text.
 */
final class RowImage {
    /** A value. Its text is null for NULL. */
    record Value(@Nullable String text) {}

    private final Map<String, Value> known = new HashMap<>();

    void put(String column, @Nullable Value value) {
        if (value == null) {
            known.remove(column);
        } else {
            known.put(column, value);
        }
    }

    @Nullable Value get(String column) {
        return known.get(column);
    }

    RowImage copy() {
        RowImage copy = new RowImage();
        copy.known.putAll(known);
        return copy;
    }

    /** Returns the row for a rule in each spelling of its values. The list is empty if a value is not known. */
    List<Row> rowsFor(Rule rule, WatchedTable table) {
        List<Map<String, String>> rows = new ArrayList<>(List.of(new HashMap<>()));
        for (String name : rule.columns()) {
            Value value = known.get(WatchedTable.folded(name));
            Column column = table.columns.get(WatchedTable.folded(name));
            if (value == null || column == null) {
                return List.of();
            }
            String text = value.text;
            if (text != null) {
                rows.forEach(row -> row.put(name, text));
                String other = column.otherSpelling(text);
                for (int i = other.equals(text) ? 0 : rows.size(); i > 0 && rows.size() < Changes.SPELLINGS_MAX; i--) {
                    rows.add(new HashMap<>(rows.get(i - 1)));
                    rows.getLast().put(name, other);
                }
            }
        }
        return rows.stream().<Row>map(row -> row::get).toList();
    }
}
