package dev.torc.search.request;

import dev.torc.search.query.Query;
import dev.torc.search.query.QueryOptions;
import dev.torc.search.query.QueryParser;
import dev.torc.search.query.Selection;
import dev.torc.search.request.Arguments.Limit;
import dev.torc.search.request.Arguments.Renamed;
import dev.torc.search.request.Step.Page;
import dev.torc.search.request.Step.SortKey;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import dev.torc.search.schema.Words;
import dev.torc.search.text.Tokenizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the options of one FT.SEARCH. */
final class SearchParser {
    private static final int FILTERS_MAX = 64;

    private final Arguments arguments;
    private final Words words;
    private final List<Query> filters = new ArrayList<>();
    private Limit limit = new Limit(0, Page.DEFAULT_COUNT);
    private @Nullable List<Renamed> returned;
    private @Nullable String sortedBy;
    private boolean isAscending = true;
    private boolean hasContent = true;
    private boolean hasScores;
    private boolean hasSortKeys;

    SearchParser(Arguments arguments) {
        this.arguments = arguments;
        this.words = arguments.words;
    }

    Plan parse() {
        while (words.hasNext()) {
            String option = words.keyword();
            switch (option) {
                case "NOCONTENT" -> hasContent = false;
                case "WITHSCORES" -> hasScores = true;
                case "WITHSORTKEYS" -> hasSortKeys = true;
                case "RETURN" -> returned = arguments.renamed(option);
                case "LIMIT" -> limit = arguments.limit();
                case "SORTBY" -> readSortBy();
                case "FILTER" -> readFilter(option, 2);
                case "GEOFILTER" -> readFilter(option, 4);
                default -> arguments.read(option);
            }
        }
        hasContent &= returned == null || !returned.isEmpty();
        return plan();
    }

    /** Returns the shape of the result, after {@link #parse}. */
    Result.Shape shape() {
        return new Result.Shape(true, hasScores, hasSortKeys, hasContent);
    }

    private void readSortBy() {
        if (sortedBy != null) {
            throw new SearchException("Multiple SORTBY steps are not allowed");
        }
        sortedBy = words.next("SORTBY");
        isAscending = words.accept("ASC") || !words.accept("DESC");
    }

    /** Reads a field and its bounds as the clause {@code @field:[$0 $1 ...]}, which means the same. */
    private void readFilter(String option, int bounds) {
        if (filters.size() == FILTERS_MAX) {
            throw Words.bad(option, "too many (expected: at most " + FILTERS_MAX + ")");
        }
        String name = words.next(option);
        if (arguments.schema.field(name) == null) {
            throw new SearchException("Unknown Field '" + Latin1.quoted(name) + "'");
        }
        StringBuilder clause = new StringBuilder("@");
        name.chars()
                .forEach(c -> clause.append(Tokenizer.isEscapable((char) c) ? "\\" : "")
                        .append((char) c));
        clause.append(":[");
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < bounds; i++) {
            values.put("b" + i, words.next(option));
            clause.append(" $b").append(i);
        }
        QueryOptions options = new QueryOptions(values, 2, false, false, null, -1, false, null);
        filters.add(QueryParser.parse(arguments.schema, clause + "]", options).filter());
    }

    private Plan plan() {
        Selection selection = arguments.selection();
        if (!filters.isEmpty()) {
            filters.add(selection.filter());
            selection = new Selection(new Query.And(filters), selection.nearest());
        }
        Planner planner = arguments.planner(selection);
        if (hasContent && returned != null) {
            returned.forEach(field -> planner.show(field.source(), field.name()));
        }
        List<SortKey> keys =
                sortedBy == null ? List.of() : List.of(new SortKey(planner.sortColumn(sortedBy), isAscending));
        if (hasContent && returned == null) {
            planner.showDistances();
            if (sortedBy != null && !isInContent(sortedBy)) {
                planner.show(sortedBy, sortedBy);
            }
            planner.showContent();
        }
        planner.add(new Page(keys, limit.offset(), limit.count()));
        return planner.plan();
    }

    /** Redis shows the sort field beside an entry's content, unless that has a field of this name. */
    private boolean isInContent(String name) {
        Field field = arguments.schema.field(name);
        return arguments.schema.source() == Schema.Source.HASH
                && field != null
                && field.identifier().equals(name);
    }
}
