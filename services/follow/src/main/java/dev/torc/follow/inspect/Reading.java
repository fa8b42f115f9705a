package dev.torc.follow.inspect;

import java.util.List;
import java.util.Map;

/**
 * One way to cut a key into the values of its columns, and what the query returns for them. A key has several readings
 * if a value contains the separator, as a timestamp contains colons.
 */
record Reading(Map<String, String> columns, RowQuery.Answer answer) {
    /**
     * Returns the reading that the database supports: the only one with a row. If none has a row, any that fits the
     * query's types will do.
     */
    static Reading choose(List<Reading> readings) {
        List<Reading> fitting = readings.stream().filter(Reading::fitsTypes).toList();
        List<Reading> found = fitting.stream().filter(Reading::mayHaveRow).toList();
        if (found.isEmpty()) {
            return (fitting.isEmpty() ? readings : fitting).getFirst();
        }
        return found.stream().map(Reading::answer).distinct().count() == 1
                ? found.getFirst()
                : new Reading(Map.of(), RowQuery.Answer.useless(KeyColumns.AMBIGUOUS));
    }

    private boolean fitsTypes() {
        return !String.valueOf(answer.problem()).startsWith("the key does not fit the query's types");
    }

    private boolean mayHaveRow() {
        return answer.problem() != null || !answer.cells().isEmpty();
    }
}
