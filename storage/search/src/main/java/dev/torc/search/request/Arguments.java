package dev.torc.search.request;

import dev.torc.search.query.QueryOptions;
import dev.torc.search.query.QueryParser;
import dev.torc.search.query.Selection;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Languages;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import dev.torc.search.schema.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A request's query, and the options that FT.SEARCH and FT.AGGREGATE have in common. */
final class Arguments {
    private static final int DIALECT_MAX = 4;

    /** A name in RETURN or LOAD, and what the result calls it. */
    record Renamed(String source, String name) {}

    /** The arguments of LIMIT. */
    record Limit(int offset, int count) {}

    final Schema schema;
    final Words words;

    private final List<String> all;
    private final String query;
    private @Nullable Map<String, String> params;
    private int dialect = 1;
    private long timeoutMs = -1;
    private boolean isVerbatim;
    private boolean keepsStopWords;
    private @Nullable List<Field> inFields;
    private @Nullable Set<String> inKeys;
    private int slop = -1;
    private boolean isInOrder;
    private @Nullable String language;

    /** @param all the arguments from the query on */
    Arguments(Schema schema, List<String> all) {
        this.schema = schema;
        this.all = all;
        this.words = new Words(all);
        this.query = words.next("the query");
    }

    /** Reads the arguments of a common option, whose keyword has just been passed. Throws for any other keyword. */
    void read(String option) {
        switch (option) {
            case "PARAMS" -> readParams();
            case "DIALECT" -> dialect = (int) words.integer(option, 1, DIALECT_MAX);
            case "TIMEOUT" -> timeoutMs = words.integer(option, 0, Long.MAX_VALUE);
            case "VERBATIM" -> isVerbatim = true;
            case "NOSTOPWORDS" -> keepsStopWords = true;
            case "INFIELDS" -> readInFields();
            case "INKEYS" -> inKeys = new HashSet<>(words.counted(option, RawRequest.ARGUMENTS_MAX));
            case "SLOP" -> slop = (int) words.integer(option, -1, Integer.MAX_VALUE);
            case "INORDER" -> isInOrder = true;
            case "LANGUAGE" -> language = Languages.parse(words.next(option));
            case "WITHCOUNT", "WITHOUTCOUNT" -> {} // the total is always exact
            case "FORMAT" -> {
                String format = words.next(option);
                if (!format.equalsIgnoreCase("STRING")) {
                    throw SearchException.unsupported("FORMAT " + Latin1.quoted(format));
                }
            }
            case "SCORER",
                    "EXPLAINSCORE",
                    "ADDSCORES",
                    "EXPANDER",
                    "HIGHLIGHT",
                    "SUMMARIZE",
                    "PAYLOAD",
                    "WITHPAYLOADS",
                    "WITHCURSOR" -> throw SearchException.unsupported(option);
            default -> {
                int position = words.position() - 1;
                throw new SearchException("Unknown argument `" + Latin1.quoted(all.get(position)) + "` at position "
                        + position + " for <main>");
            }
        }
    }

    private void readParams() {
        List<String> pairs = words.counted("PARAMS", RawRequest.ARGUMENTS_MAX);
        if (params != null) {
            throw new SearchException("Multiple PARAMS are not allowed. Parameters can be defined only once");
        } else if (pairs.isEmpty() || pairs.size() % 2 != 0) {
            throw new SearchException("Parameters must be specified in PARAM VALUE pairs");
        }
        params = new HashMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            if (params.put(pairs.get(i), pairs.get(i + 1)) != null) {
                throw new SearchException("Duplicate parameter `" + Latin1.quoted(pairs.get(i)) + "`");
            }
        }
    }

    private void readInFields() {
        List<String> names = words.counted("INFIELDS", Planner.FIELDS_MAX);
        inFields = names.isEmpty()
                ? null
                : names.stream().map(schema::field).filter(Objects::nonNull).toList();
    }

    /** Reads a counted list of names, each of which AS and another name may follow. */
    List<Renamed> renamed(String option) {
        List<Renamed> names = new ArrayList<>();
        Words list = new Words(words.counted(option, 3 * Planner.FIELDS_MAX));
        while (list.hasNext()) {
            String source = list.next(option);
            if (option.equals("LOAD")) {
                source = withoutAt(source);
            }
            if (!list.accept("AS")) {
                names.add(new Renamed(source, source));
            } else if (list.hasNext()) {
                names.add(new Renamed(source, list.next(option)));
            } else {
                throw new SearchException(option + " path AS name - must be accompanied with NAME");
            }
        }
        return names;
    }

    static String withoutAt(String name) {
        return name.startsWith("@") ? name.substring(1) : name;
    }

    Limit limit() {
        Limit limit = new Limit(count("LIMIT"), count("LIMIT"));
        if (limit.count == 0 && limit.offset != 0) {
            throw new SearchException("The `offset` of the LIMIT must be 0 when `num` is 0");
        }
        return limit;
    }

    /** Reads a number of rows. No result has as many as the largest {@code int}. */
    int count(String option) {
        return (int) Math.min(Integer.MAX_VALUE, words.integer(option, 0, Long.MAX_VALUE));
    }

    /** Parses the query, when all options are read. */
    Selection selection() {
        Map<String, String> values = params == null ? Map.of() : params;
        return QueryParser.parse(
                schema,
                query,
                new QueryOptions(values, dialect, isVerbatim, keepsStopWords, inFields, slop, isInOrder, language));
    }

    Planner planner(Selection selection) {
        return new Planner(schema, selection, inKeys, dialect);
    }

    long timeoutMs() {
        return timeoutMs;
    }
}
