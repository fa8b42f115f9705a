package dev.torc.values.json.path;

import java.util.List;

/** What a filter asks of each child. */
sealed interface Condition {
    record Or(List<Condition> parts) implements Condition {}

    record And(List<Condition> parts) implements Condition {}

    record Not(Condition part) implements Condition {}

    record Exists(Operand.Query query) implements Condition {}

    /** Holds if the relation does for any pair of the operands' values. Only a query can have several. */
    record Comparison(Operand left, Relation relation, Operand right) implements Condition {}

    enum Relation {
        EQUAL,
        LESS,
        LESS_OR_EQUAL,
        /** Redis's {@code =~} looks for a pattern anywhere. A dot is any character but a line feed. */
        CONTAINS,
        /** The RFC's {@code search} looks for a pattern anywhere. A dot is no carriage return either. */
        SEARCH,
        /** The RFC's {@code match} is a search that must cover the whole string. */
        MATCH
    }
}
