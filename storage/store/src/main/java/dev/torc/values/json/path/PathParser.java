package dev.torc.values.json.path;

import dev.torc.values.json.JsonException;
import dev.torc.values.json.path.Condition.Comparison;
import dev.torc.values.json.path.Condition.Relation;
import dev.torc.values.json.path.Operand.Query;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses one path by recursive descent.
 *
 * <pre>
 * path     = "$" segment* | "." | (name | "*")? segment*
 * segment  = ("." | "..") (name | "*") | ("." | "..")? "[" selector ("," selector)* "]"
 * selector = string | "*" | integer | integer? ":" integer? (":" integer?)? | "?" or
 * or       = and ("||" and)*
 * and      = test ("&amp;&amp;" test)*
 * test     = "!" test | "(" or ")" | ("match" | "search") "(" operand "," operand ")"
 *          | operand operator operand | query
 * operand  = query | literal | "length(" operand ")" | ("count" | "value") "(" query ")"
 * query    = ("$" | "@") (name | "*")? segment*
 * </pre>
 */
final class PathParser {
    private static final Selector WILDCARD = new Selector.Wildcard();

    private final Tokens tokens;
    private final List<Query> rootQueries = new ArrayList<>();
    private int nesting;

    PathParser(byte[] text) {
        tokens = new Tokens(text);
    }

    JsonPath path() {
        int first = tokens.ahead(0);
        int second = tokens.ahead(1);
        // A name may begin with a dollar sign, so "$a" is a member in the older form.
        boolean legacy = first != '$' || (second > ' ' && second != '.' && second != '[');
        List<Segment> segments = new ArrayList<>();
        if (!legacy) {
            tokens.expect("$");
        } else if (first == '.' && second == Tokens.END) {
            tokens.expect(".");
        } else if (first != '.') {
            segments.add(afterDot(false));
        }
        addSegments(segments);
        if (tokens.peek() != Tokens.END) {
            throw tokens.expected("'.' or '['; write a name with other signs as [\"name\"]");
        }
        return new JsonPath(legacy, segments, rootQueries);
    }

    private void addSegments(List<Segment> segments) {
        while (true) {
            if (tokens.take("..")) {
                segments.add(afterDot(true));
            } else if (tokens.take(".") || tokens.peek() == '[') {
                segments.add(afterDot(false));
            } else {
                return;
            }
        }
    }

    private Segment afterDot(boolean descends) {
        if (!tokens.take("[")) {
            return new Segment(List.of(tokens.take("*") ? WILDCARD : new Selector.Name(tokens.name())), descends);
        }
        List<Selector> selectors = new ArrayList<>(1);
        do {
            selectors.add(selector());
        } while (tokens.take(","));
        tokens.expect("]");
        return new Segment(selectors, descends);
    }

    private Selector selector() {
        if (tokens.isAtString()) {
            return new Selector.Name(tokens.string());
        }
        if (tokens.take("*")) {
            return WILDCARD;
        }
        if (tokens.take("?")) {
            return new Selector.Filter(or());
        }
        boolean hasStart = tokens.isAtNumber();
        long start = hasStart ? tokens.integer() : 0;
        if (!tokens.take(":")) {
            if (!hasStart) {
                throw tokens.expected("a name in quotes, an index, a slice, '*' or '?'");
            }
            return new Selector.Index(start);
        }
        boolean hasEnd = tokens.isAtNumber();
        long end = hasEnd ? tokens.integer() : 0;
        long step = tokens.take(":") && tokens.isAtNumber() ? tokens.integer() : 1;
        long outermost = step < 0 ? -Long.MAX_VALUE : Long.MAX_VALUE;
        return new Selector.Slice(
                hasStart ? start : -outermost,
                hasEnd ? end : outermost,
                Math.clamp(step, Integer.MIN_VALUE, Integer.MAX_VALUE));
    }

    private Condition or() {
        List<Condition> parts = new ArrayList<>();
        do {
            parts.add(and());
        } while (tokens.take("||"));
        return parts.size() == 1 ? parts.getFirst() : new Condition.Or(parts);
    }

    private Condition and() {
        List<Condition> parts = new ArrayList<>();
        do {
            parts.add(test());
        } while (tokens.take("&&"));
        return parts.size() == 1 ? parts.getFirst() : new Condition.And(parts);
    }

    private Condition test() {
        enter();
        Condition test;
        if (tokens.take("!")) {
            test = new Condition.Not(test());
        } else if (tokens.take("(")) {
            test = closed(or());
        } else if (tokens.take("match(")) {
            test = closed(matches(Relation.MATCH));
        } else if (tokens.take("search(")) {
            test = closed(matches(Relation.SEARCH));
        } else {
            test = comparisonOrQuery();
        }
        nesting--;
        return test;
    }

    private Condition matches(Relation relation) {
        Operand text = argument();
        tokens.expect(",");
        return new Comparison(text, relation, argument());
    }

    private Condition comparisonOrQuery() {
        Operand left = operand();
        if (tokens.take("==")) {
            return new Comparison(left, Relation.EQUAL, operand());
        }
        if (tokens.take("!=")) {
            return new Condition.Not(new Comparison(left, Relation.EQUAL, operand()));
        }
        if (tokens.take("=~")) {
            return new Comparison(left, Relation.CONTAINS, operand());
        }
        if (tokens.take("<")) {
            return new Comparison(left, order(), operand());
        }
        if (tokens.take(">")) {
            Relation order = order();
            return new Comparison(operand(), order, left);
        }
        if (!(left instanceof Query query)) {
            throw tokens.expected("'==', '!=', '<', '<=', '>', '>=' or '=~'");
        }
        return new Condition.Exists(query);
    }

    /** Reads what may follow {@code <} or {@code >}. */
    private Relation order() {
        return tokens.ahead(0) == '=' && tokens.take("=") ? Relation.LESS_OR_EQUAL : Relation.LESS;
    }

    /** Reads an operand for a function that takes one value. */
    private Operand argument() {
        Operand argument = operand();
        if (argument instanceof Query query && !Segment.areSingular(query.segments())) {
            throw tokens.expected("a path of single names and indexes as the function's argument");
        }
        return argument;
    }

    private Operand operand() {
        if (tokens.peek() == '@' || tokens.peek() == '$') {
            return query();
        }
        if (tokens.take("length(")) {
            enter();
            Operand of = closed(argument());
            nesting--;
            return new Operand.Length(of);
        }
        if (tokens.take("count(")) {
            return new Operand.Count(closed(query()));
        }
        if (tokens.take("value(")) {
            return new Operand.Only(closed(query()));
        }
        return literal();
    }

    private Value literal() {
        if (tokens.isAtString()) {
            return new Value.Text(tokens.string());
        }
        if (tokens.isAtNumber()) {
            return new Value.Numeric(tokens.number());
        }
        if (tokens.take("true")) {
            return Value.Constant.TRUE;
        }
        if (tokens.take("false")) {
            return Value.Constant.FALSE;
        }
        if (tokens.take("null")) {
            return Value.Constant.NULL;
        }
        throw tokens.expected("'@', '$', a string in quotes, a number, true, false, null or a function");
    }

    private Query query() {
        boolean relative = tokens.take("@");
        if (!relative && !tokens.take("$")) {
            throw tokens.expected("'@' or '$'");
        }
        List<Segment> segments = new ArrayList<>();
        if (tokens.isAtName() || tokens.ahead(0) == '*') {
            segments.add(afterDot(false));
        }
        addSegments(segments);
        if (relative) {
            return new Query(segments, Query.RELATIVE);
        }
        rootQueries.add(new Query(segments, rootQueries.size()));
        return rootQueries.getLast();
    }

    private <T> T closed(T inParentheses) {
        tokens.expect(")");
        return inParentheses;
    }

    private void enter() {
        if (++nesting > JsonPath.NESTING_MAX) {
            throw new JsonException(
                    "path is nested too deeply (expected: at most " + JsonPath.NESTING_MAX + " levels)");
        }
    }
}
