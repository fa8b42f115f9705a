package dev.torc.values.json.path;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Nodes;
import dev.torc.values.json.path.Value.Constant;
import dev.torc.values.json.path.Value.Container;
import dev.torc.values.json.path.Value.Numeric;
import dev.torc.values.json.path.Value.Text;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides the conditions of filters during one search. */
final class Filters {
    /** Patterns may come from the document, so the compiled ones are dropped when they have grown to this size. */
    private static final int REGEX_SIZE_MAX = 2 * RegexParser.STATES_MAX;

    private record Source(String pattern, Regex.Mode mode) {}

    private final Nodes document;
    private final Budget budget;
    private final Search search;
    private final Map<Source, Regex> regexes = new HashMap<>();
    private int regexSize;

    Filters(Nodes document, Budget budget, Search search) {
        this.document = document;
        this.budget = budget;
        this.search = search;
    }

    /** @param child the node that {@code @} stands for */
    boolean holds(Condition condition, long child) {
        budget.spend(1);
        return switch (condition) {
            case Condition.Or(List<Condition> parts) -> isAny(parts, true, child);
            case Condition.And(List<Condition> parts) -> !isAny(parts, false, child);
            case Condition.Not(Condition part) -> !holds(part, child);
            case Condition.Exists(Operand.Query query) -> search.run(query, child, 1).count() > 0;
            case Condition.Equal(Operand left, Operand right) -> isEqual(value(left, child), value(right, child));
            case Condition.Less(Operand left, Operand right, boolean orEqual) ->
                isLess(value(left, child), value(right, child), orEqual);
            case Condition.Matches matches ->
                value(matches.text(), child) instanceof Text text
                        && value(matches.pattern(), child) instanceof Text pattern
                        && regex(pattern, matches.mode()).matches(text.utf8());
        };
    }

    private boolean isAny(List<Condition> parts, boolean wanted, long child) {
        for (Condition part : parts) {
            if (holds(part, child) == wanted) {
                return true;
            }
        }
        return false;
    }

    private Value value(Operand operand, long child) {
        return switch (operand) {
            case Value literal -> literal;
            case Operand.Query query -> {
                Search.Outcome outcome = search.run(query, child, 2);
                yield outcome.count() == 1 ? read(outcome.node()) : Constant.NOTHING;
            }
            case Operand.Count(Operand.Query query) ->
                new Numeric((long) search.run(query, child, Integer.MAX_VALUE).count());
            case Operand.Length(Operand of) -> length(value(of, child));
        };
    }

    private Value read(long node) {
        Value value = Value.of(document, node);
        if (value instanceof Text text) {
            budget.spendOnBytes(text.utf8().length);
        }
        return value;
    }

    private Value length(Value value) {
        budget.spend(1);
        return switch (value) {
            case Container(long node) -> new Numeric((long) document.size(node));
            case Text(byte[] utf8) -> {
                budget.spendOnBytes(utf8.length);
                long codePoints = 0;
                for (byte next : utf8) {
                    codePoints += Regex.isContinuation(next) ? 0 : 1;
                }
                yield new Numeric(codePoints);
            }
            default -> Constant.NOTHING;
        };
    }

    private boolean isLess(Value left, Value right, boolean orEqual) {
        int order;
        if (left instanceof Numeric one && right instanceof Numeric other) {
            order = one.compareTo(other);
        } else if (left instanceof Text one && right instanceof Text other) {
            order = compare(one, other);
        } else {
            return orEqual && isEqual(left, right);
        }
        return orEqual ? order <= 0 : order < 0;
    }

    private boolean isEqual(Value left, Value right) {
        return switch (left) {
            case Constant one -> one.equals(right);
            case Numeric one -> right instanceof Numeric other && one.compareTo(other) == 0;
            case Text one -> right instanceof Text other && compare(one, other) == 0;
            case Container one -> right instanceof Container other && haveEqualChildren(one.node(), other.node());
        };
    }

    /** UTF-8 has the order of its code points. */
    private int compare(Text left, Text right) {
        budget.spendOnBytes(Math.min(left.utf8().length, right.utf8().length));
        return Arrays.compareUnsigned(left.utf8(), right.utf8());
    }

    /** Does what {@link Nodes#isEqual} does, but within the budget. */
    private boolean haveEqualChildren(long left, long right) {
        JsonKind kind = document.kind(left);
        int size = document.size(left);
        boolean equal = kind == document.kind(right) && size == document.size(right);
        for (int i = 0; equal && i < size; i++) {
            int other = kind == JsonKind.ARRAY ? i : sameMember(left, i, right);
            budget.enter();
            equal = other >= 0 && isEqual(read(document.child(left, i)), read(document.child(right, other)));
            budget.leave();
        }
        return equal;
    }

    /** Returns the position that an object's member has in another object of the same size, or -1. */
    private int sameMember(long object, int index, long other) {
        byte[] name = document.name(object, index);
        byte[] otherName = document.name(other, index);
        budget.spendOnBytes(name.length + otherName.length);
        return Arrays.equals(name, otherName) ? index : search.indexIn(other, new Selector.Name(name));
    }

    private Regex regex(Text pattern, Regex.Mode mode) {
        budget.spendOnBytes(pattern.utf8().length);
        Source source = new Source(new String(pattern.utf8(), UTF_8), mode);
        Regex regex = regexes.get(source);
        if (regex == null) {
            if (regexSize > REGEX_SIZE_MAX) {
                regexes.clear();
                regexSize = 0;
            }
            regex = new RegexParser(source.pattern(), mode, budget).regex();
            regexes.put(source, regex);
            regexSize += regex.size() + pattern.utf8().length;
        }
        return regex;
    }
}
