package dev.torc.values.json.path;

import java.util.List;

/** What a filter asks of each child. */
sealed interface Condition {
    record Or(List<Condition> parts) implements Condition {}

    record And(List<Condition> parts) implements Condition {}

    record Not(Condition part) implements Condition {}

    record Exists(Operand.Query query) implements Condition {}

    record Equal(Operand left, Operand right) implements Condition {}

    record Less(Operand left, Operand right, boolean orEqual) implements Condition {}

    record Matches(Operand text, Operand pattern, Regex.Mode mode) implements Condition {}
}
