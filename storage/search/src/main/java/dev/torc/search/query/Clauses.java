package dev.torc.search.query;

import dev.torc.search.document.Place;
import dev.torc.search.query.Token.Kind;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Field.Flag;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Numbers;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import dev.torc.search.schema.Vectors;
import dev.torc.search.text.Tokenizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the clauses about one field that is no text: tags, ranges, circles and vectors. */
final class Clauses {
    private final Map<String, Field> fields = new HashMap<>();
    private final Lexer lexer;
    private final int dialect;
    private final Set<String> aliases = new HashSet<>();
    private int count;
    private int vectors;

    Clauses(Schema schema, Lexer lexer, int dialect) {
        schema.fields().forEach(field -> fields.put(field.name(), field));
        this.lexer = lexer;
        this.dialect = dialect;
    }

    /** Counts a word, a tag, a field or an operator towards the query's limit. */
    void count() {
        if (++count > QueryParser.CLAUSES_MAX) {
            throw new SearchException(
                    "ERR query has too many clauses (expected: at most " + QueryParser.CLAUSES_MAX + ")");
        }
    }

    /**
     * Returns the field that a token names, or null if nothing can match: the field has NOINDEX, or dialect 1 names a
     * wrong one.
     */
    @Nullable Field field(Token name, Class<? extends FieldType> type) {
        count();
        Field field = fields.get(name.plain());
        if (field != null && type.isInstance(field.type())) {
            return field.has(Flag.NOINDEX) ? null : field;
        } else if (dialect == 1) {
            return null;
        }
        String expected = "Expected a " + type.getSimpleName().toUpperCase(Locale.ROOT) + " field";
        throw lexer.error(field == null ? "Unknown field" : expected, name);
    }

    static SearchException needsIndexEmpty() {
        return new SearchException("Use `INDEXEMPTY` in field creation in order to index and query for empty strings");
    }

    /** Reads the rest of {@code ismissing(@field)}. */
    Query missing() {
        Token name = lexer.expect(Kind.FIELD);
        lexer.expect(")");
        Field field = field(name, FieldType.class);
        if (field == null || !field.has(Flag.INDEXMISSING)) {
            throw new SearchException("'ismissing' requires field '" + Latin1.quoted(name.plain())
                    + "' to be defined with 'INDEXMISSING'");
        }
        return new Query.Missing(field);
    }

    /** Reads the rest of <code>@field:{a | b}</code>. */
    Query tags(Token name) {
        Field field = field(name, FieldType.Tag.class);
        List<Query> tags = new ArrayList<>();
        do {
            count();
            boolean isPrefix = lexer.peek().isPrefix();
            String tag = tag();
            if (field != null) {
                if (tag.isEmpty() && !field.has(Flag.INDEXEMPTY)) {
                    throw needsIndexEmpty();
                }
                tags.add(new Query.Tag(field, Tokenizer.inCaseOf(field, tag), isPrefix));
            }
        } while (lexer.accept("|"));
        lexer.expect("}");
        return Queries.or(tags);
    }

    /** Reads the rest of <code>@field:({a} | {b})</code>, which LangChain sends. */
    Query groupOfTags(Token name) {
        List<Query> parts = new ArrayList<>();
        lexer.expect("(");
        do {
            lexer.expect("{");
            parts.add(tags(name));
        } while (lexer.accept("|"));
        lexer.expect(")");
        return Queries.or(parts);
    }

    /** Reads one tag. Several words are one tag, with a space between each two. */
    private String tag() {
        Token first = lexer.next();
        if (!first.isTerm()) {
            throw lexer.syntaxError(first);
        }
        StringBuilder tag = new StringBuilder(lexer.term(first));
        while (!first.isPrefix() && lexer.peek().kind() == Kind.WORD) {
            tag.append(' ').append(lexer.expect(Kind.WORD).plain());
        }
        return tag.toString();
    }

    /** Reads the number behind a comparison's sign. */
    Query comparison(Token name, Token sign) {
        Field field = field(name, FieldType.Numeric.class);
        double number = lexer.number();
        End included = new End(number, false);
        End excluded = new End(number, true);
        return switch (sign.text()) {
            case "==" -> range(field, included, included);
            case "!=" -> Queries.or(List.of(range(field, End.LOWEST, excluded), range(field, excluded, End.HIGHEST)));
            case "<" -> range(field, End.LOWEST, excluded);
            case "<=" -> range(field, End.LOWEST, included);
            case ">" -> range(field, excluded, End.HIGHEST);
            case ">=" -> range(field, included, End.HIGHEST);
            default -> throw lexer.syntaxError(sign);
        };
    }

    /** One end of a range. */
    private record End(double number, boolean isExcluded) {
        static final End LOWEST = new End(Double.NEGATIVE_INFINITY, false);
        static final End HIGHEST = new End(Double.POSITIVE_INFINITY, false);
    }

    private static Query range(@Nullable Field field, End from, End to) {
        double min = from.isExcluded() ? Math.nextUp(from.number()) : from.number();
        double max = to.isExcluded() ? Math.nextDown(to.number()) : to.number();
        // No number lies beyond an infinity, so excluding one does not move it.
        boolean isEmpty = min > max || (from.number() == to.number() && (from.isExcluded() || to.isExcluded()));
        return field == null || isEmpty ? Query.NONE : new Query.Range(field, min + 0.0, max + 0.0);
    }

    private End end() {
        boolean isExcluded = lexer.accept("(");
        Token next = lexer.peek();
        if (next.kind() == Kind.PARAMETER && lexer.parameter(next.plain()).startsWith("(")) {
            double number = Numbers.parse(lexer.value(next).substring(1));
            if (!Double.isNaN(number)) {
                lexer.next();
                return new End(number, true);
            }
        }
        return new End(lexer.number(), isExcluded);
    }

    /** Reads the rest of {@code @field:[...]}. */
    Query brackets(Token name) {
        String first =
                lexer.peek().kind() == Kind.WORD ? Latin1.lowerCase(lexer.peek().text()) : "";
        if (dialect > 1 && first.equals("vector_range")) {
            lexer.next();
            return near(name);
        } else if (List.of("within", "contains", "intersects", "disjoint").contains(first)) {
            throw SearchException.unsupported("GEOSHAPE queries");
        }
        End from = end();
        End to = dialect > 1 && !from.isExcluded() && lexer.peek().is("]") ? from : end();
        if (lexer.accept("]")) {
            return range(field(name, FieldType.Numeric.class), from, to);
        }
        return circle(name, from.number(), to.number());
    }

    private Query circle(Token name, double longitude, double latitude) {
        double radius = lexer.number();
        double unit = switch (Latin1.lowerCase(lexer.value(lexer.argument()))) {
            case "m" -> 1;
            case "km" -> 1_000;
            case "mi" -> 1_609.34;
            case "ft" -> 0.3048;
            default -> throw new SearchException("Invalid GeoFilter unit");
        };
        lexer.expect("]");
        if (!Place.isValid(longitude, latitude)) {
            throw new SearchException("Invalid GeoFilter lat/lon");
        } else if (radius <= 0) {
            throw new SearchException("Invalid GeoFilter radius");
        }
        Field field = field(name, FieldType.Geo.class);
        return field == null ? Query.NONE : new Query.Circle(field, Place.of(longitude, latitude), radius * unit);
    }

    private Query near(Token name) {
        Field field = vectorField(name);
        double radius = lexer.number();
        if (radius < 0) {
            throw new SearchException(
                    "Error parsing vector similarity query: negative radius (" + radius + ") given in a range query");
        }
        float[] vector = vector(field);
        lexer.expect("]");
        Attributes attributes = new Attributes().read(lexer);
        double epsilon = attributes.takeNumber("epsilon", ((FieldType.Vector) field.type()).epsilon());
        String alias = alias(attributes);
        attributes.finish();
        return new Query.Near(field, vector, radius, epsilon, alias);
    }

    /** Reads the rest of {@code =>[KNN count @field $vector ...]}. */
    Selection.Nearest nearest() {
        Token keyword = lexer.argument();
        if (!keyword.text().equalsIgnoreCase("KNN")) {
            throw lexer.syntaxError(keyword);
        }
        Token given = lexer.argument();
        Long wanted = Numbers.parseInteger(lexer.value(given));
        if (wanted == null || wanted < 0) {
            throw lexer.syntaxError(given);
        } else if (wanted > Vectors.NEIGHBOURS_MAX) {
            throw new SearchException("Error parsing vector similarity query: query KNN K parameter is too large, must"
                    + " not exceed " + Vectors.NEIGHBOURS_MAX);
        }
        Field field = vectorField(lexer.argument());
        float[] vector = vector(field);
        Attributes attributes = new Attributes();
        while (!lexer.accept("]")) {
            String option = lexer.argument().text();
            attributes.put(option.equalsIgnoreCase("AS") ? "yield_distance_as" : option, lexer.value(lexer.argument()));
        }
        attributes.read(lexer);
        int usual = ((FieldType.Vector) field.type()).searchBreadth();
        int breadth = attributes.takeInteger("ef_runtime", 1, Vectors.NEIGHBOURS_MAX, usual);
        String alias = alias(attributes);
        // These tell Redis how to search, and not what to find.
        List.of("hybrid_policy", "batch_size", "shard_k_ratio", "epsilon").forEach(attributes::take);
        attributes.finish();
        return new Selection.Nearest(
                field, vector, wanted.intValue(), breadth, alias == null ? "__" + field.name() + "_score" : alias);
    }

    private Field vectorField(Token name) {
        Field field = name.kind() == Kind.FIELD ? field(name, FieldType.Vector.class) : null;
        if (field == null) {
            throw lexer.syntaxError(name);
        }
        return field;
    }

    private float[] vector(Field field) {
        if (++vectors > QueryParser.VECTORS_MAX) {
            throw new SearchException(
                    "ERR query has too many vectors (expected: at most " + QueryParser.VECTORS_MAX + ")");
        }
        FieldType.Vector type = (FieldType.Vector) field.type();
        String blob = lexer.parameter(lexer.expect(Kind.PARAMETER).plain());
        float[] vector = Vectors.decode(type, blob);
        if (vector == null) {
            throw new SearchException("Error parsing vector similarity query: query vector blob size (" + blob.length()
                    + ") does not match index's expected size (" + Vectors.bytes(type) + ").");
        } else if (!Vectors.isFinite(vector)) {
            throw new SearchException("Error parsing vector similarity query: query vector has NaN or an infinity");
        }
        return vector;
    }

    private @Nullable String alias(Attributes attributes) {
        String alias = attributes.take("yield_distance_as");
        if (alias != null && fields.containsKey(alias)) {
            throw new SearchException("Property `" + Latin1.quoted(alias) + "` already exists in schema");
        } else if (alias != null && !aliases.add(alias)) {
            throw new SearchException("Property `" + Latin1.quoted(alias) + "` specified more than once");
        }
        return alias;
    }
}
