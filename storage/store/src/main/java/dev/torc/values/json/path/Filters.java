package dev.torc.values.json.path;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Nodes;
import dev.torc.values.json.path.Condition.Relation;
import dev.torc.values.json.path.Value.Constant;
import dev.torc.values.json.path.Value.Container;
import dev.torc.values.json.path.Value.Numeric;
import dev.torc.values.json.path.Value.Text;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Decides the conditions of filters during one search. */
final class Filters {
    /** Patterns may come from the document, so the compiled ones are dropped when they have grown to this size. */
    private static final int REGEX_SIZE_MAX = 2 * RegexParser.STATES_MAX;

    private record Source(String pattern, Relation relation) {}

    /** The values of an operand, at least one. Each is read from the document only when it is compared. */
    private record Values(int count, IntFunction<Value> at) {
        static Values of(Value value) {
            return new Values(1, _ -> value);
        }
    }

    private final Nodes document;
    private final Budget budget;
    private final PathWalk search;
    private final Map<Source, Regex> regexes = new HashMap<>();
    private int regexSize;

    Filters(Nodes document, Budget budget, PathWalk search) {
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
            case Condition.Exists(Operand.Query query) ->
                search.run(query, child, 1).count() > 0;
            case Condition.Comparison comparison -> holdsForAnyPair(comparison, child);
        };
    }

    private boolean holdsForAnyPair(Condition.Comparison comparison, long child) {
        Values lefts = values(comparison.left(), child);
        Values rights = values(comparison.right(), child);
        for (int i = 0; i < lefts.count(); i++) {
            Value left = lefts.at().apply(i);
            for (int j = 0; j < rights.count(); j++) {
                budget.spend(1);
                if (holds(left, comparison.relation(), rights.at().apply(j))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean holds(Value left, Relation relation, Value right) {
        return switch (relation) {
            case EQUAL -> isEqual(left, right);
            case LESS -> isLess(left, right, false);
            case LESS_OR_EQUAL -> isLess(left, right, true);
            case CONTAINS, SEARCH, MATCH ->
                left instanceof Text text
                        && right instanceof Text pattern
                        && regex(pattern, relation).matches(text.utf8());
        };
    }

    private boolean isAny(List<Condition> parts, boolean wanted, long child) {
        for (Condition part : parts) {
            if (search.holds(part, child) == wanted) {
                return true;
            }
        }
        return false;
    }

    private Values values(Operand operand, long child) {
        return switch (operand) {
            case Value literal -> Values.of(literal);
            case Operand.Query query -> {
                PathWalk.Found found = search.run(query, child, Integer.MAX_VALUE);
                yield found.count() == 0
                        ? Values.of(Constant.NOTHING)
                        : new Values(found.count(), index -> read(search.node(found, index)));
            }
            case Operand.Only(Operand.Query query) -> {
                PathWalk.Found found = search.run(query, child, 2);
                yield Values.of(found.count() == 1 ? read(search.node(found, 0)) : Constant.NOTHING);
            }
            case Operand.Count(Operand.Query query) ->
                Values.of(new Numeric(
                        (long) search.run(query, child, Integer.MAX_VALUE).count()));
            case Operand.Length(Operand of) ->
                Values.of(length(values(of, child).at().apply(0)));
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

    /** Only scalars of one kind have an order. As in Redis, false is less than true. */
    private boolean isLess(Value left, Value right, boolean orEqual) {
        int order;
        if (left instanceof Numeric one && right instanceof Numeric other) {
            order = one.compareTo(other);
        } else if (left instanceof Text one && right instanceof Text other) {
            order = compare(one, other);
        } else if (left == Constant.FALSE && right == Constant.TRUE) {
            order = -1;
        } else {
            return orEqual && left instanceof Constant && isEqual(left, right);
        }
        return orEqual ? order <= 0 : order < 0;
    }

    /** As in Redis, a missing value does not equal another missing one. */
    private boolean isEqual(Value left, Value right) {
        return switch (left) {
            case Constant one -> one != Constant.NOTHING && one == right;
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
            budget.spendOnLookUp(left);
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

    private Regex regex(Text pattern, Relation relation) {
        budget.spendOnBytes(pattern.utf8().length);
        Source source = new Source(new String(pattern.utf8(), UTF_8), relation);
        Regex regex = regexes.get(source);
        if (regex == null) {
            if (regexSize > REGEX_SIZE_MAX) {
                regexes.clear();
                regexSize = 0;
            }
            regex = new RegexParser(source.pattern(), relation, budget).regex();
            regexes.put(source, regex);
            regexSize += regex.size() + pattern.utf8().length;
        }
        return regex;
    }
}
