package dev.torc.follow.schema;

import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a row before or after a change, by lowercase column name. A column is missing if the log lacks it,
 * or if its value has no known text.
 */
public final class RowImage {
    /** A value. Its text is null for NULL. */
    public record Value(@Nullable String text) {}

    private final Map<String, Value> known = new HashMap<>();

    public void put(String column, @Nullable Value value) {
        if (value == null) {
            known.remove(column);
        } else {
            known.put(column, value);
        }
    }

    public @Nullable Value get(String column) {
        return known.get(column);
    }

    public RowImage copy() {
        RowImage copy = new RowImage();
        copy.known.putAll(known);
        return copy;
    }

    /** Returns the row for a rule, or null if one of the rule's columns is not known. */
    @Nullable Row rowFor(Rule rule) {
        Map<String, @Nullable String> row = new HashMap<>();
        for (String column : rule.columns()) {
            Value value = known.get(column.toLowerCase(Locale.ROOT));
            if (value == null) {
                return null;
            }
            row.put(column, value.text);
        }
        return row::get;
    }
}
