package dev.torc.follow.postgres;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something to invalidate.
 *
 * @param row null for the whole table
 */
record Change(Rule rule, @Nullable Row row) {
    static List<Change> ofTables(List<Rule> rules) {
        return rules.stream().map(rule -> new Change(rule, null)).toList();
    }

    void addTo(ChangeBatch batch) {
        if (row == null) {
            batch.addTable(rule);
        } else {
            batch.addRow(rule, row);
        }
    }

    /** Returns the length of the row's values. */
    long characters() {
        long sum = 0;
        for (String column : rule.columns()) {
            String text = row == null ? null : row.text(column);
            sum += text == null ? 0 : text.length();
        }
        return sum;
    }
}
