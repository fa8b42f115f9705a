package dev.torc.search.request;

import dev.torc.search.request.Arguments.Limit;
import dev.torc.search.request.Arguments.Renamed;
import dev.torc.search.request.Reducer.Function;
import dev.torc.search.request.Step.Grouping;
import dev.torc.search.request.Step.Page;
import dev.torc.search.request.Step.SortKey;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.SearchException;
import dev.torc.search.schema.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the steps of one FT.AGGREGATE. They may name distances of the query, which needs options that come behind them.
 * So they are planned when all arguments are read.
 */
final class AggregateParser {
    /** The most GROUPBY and SORTBY steps of a request. */
    private static final int STEPS_MAX = 16;

    /** The most fields and reducers of one step. */
    private static final int NAMES_MAX = 64;

    private record Reduce(Function function, List<String> arguments, String name) {}

    private final Arguments arguments;
    private final Words words;
    private final List<Renamed> loaded = new ArrayList<>();
    private final List<Consumer<Planner>> steps = new ArrayList<>();
    private boolean loadsAll;
    private boolean hasGroups;

    /** As in Redis, a SORTBY and a LIMIT are one step in whichever order they come, and a later LIMIT replaces one. */
    private @Nullable List<String> sortedBy;

    private @Nullable Limit limit;

    AggregateParser(Arguments arguments) {
        this.arguments = arguments;
        this.words = arguments.words;
    }

    Plan parse() {
        while (words.hasNext()) {
            String option = words.keyword();
            switch (option) {
                case "LOAD" -> readLoad();
                case "GROUPBY" -> readGroupBy();
                case "SORTBY" -> readSortBy();
                case "LIMIT" -> limit = arguments.limit();
                case "SCORER" -> words.next(option); // redis-py always sends it. It has no effect without ADDSCORES
                case "APPLY", "FILTER" -> throw SearchException.unsupported(option + " expressions");
                default -> arguments.read(option);
            }
        }
        endPage();
        Planner planner = arguments.planner(arguments.selection());
        planner.showDistances();
        loaded.forEach(field -> planner.show(field.source(), field.name()));
        if (loadsAll) {
            planner.showContent();
        }
        steps.forEach(step -> step.accept(planner));
        return planner.plan();
    }

    private void add(Consumer<Planner> step) {
        if (steps.size() == STEPS_MAX) {
            throw new SearchException("ERR too many steps (expected: at most " + STEPS_MAX + ")");
        }
        steps.add(step);
    }

    private void readLoad() {
        if (hasGroups) {
            throw new SearchException("LOAD cannot be applied after projectors or reducers");
        } else if (words.accept("*")) {
            loadsAll = true;
        } else {
            loaded.addAll(arguments.renamed("LOAD"));
        }
    }

    private void readSortBy() {
        if (sortedBy != null) {
            endPage();
        }
        sortedBy = words.counted("SORTBY", 2 * NAMES_MAX);
        int max = words.accept("MAX") ? arguments.count("MAX") : 0;
        if (max > 0) {
            limit = new Limit(limit == null ? 0 : limit.offset(), max);
        }
    }

    private void endPage() {
        if (sortedBy == null && limit == null) {
            return;
        }
        List<String> order = sortedBy == null ? List.of() : sortedBy;
        Limit page = limit == null ? new Limit(0, Page.DEFAULT_COUNT) : limit;
        add(planner -> planner.add(new Page(sortKeys(planner, order), page.offset(), page.count())));
        sortedBy = null;
        limit = null;
    }

    private static List<SortKey> sortKeys(Planner planner, List<String> order) {
        List<SortKey> keys = new ArrayList<>();
        Words list = new Words(order);
        while (list.hasNext()) {
            String name = list.next("SORTBY");
            if (!name.startsWith("@")) {
                throw new SearchException("MISSING ASC or DESC after sort field (" + Latin1.quoted(name) + ")");
            }
            keys.add(new SortKey(planner.stepColumn(name.substring(1)), list.accept("ASC") || !list.accept("DESC")));
        }
        return keys;
    }

    private void readGroupBy() {
        endPage();
        hasGroups = true;
        List<String> fields = new ArrayList<>();
        for (String field : words.counted("GROUPBY", NAMES_MAX)) {
            if (!field.startsWith("@")) {
                String name = Latin1.quoted(field);
                throw Words.bad("GROUPBY", "Unknown property `" + name + "`. Did you mean `@" + name + "`?");
            }
            fields.add(field.substring(1));
        }
        List<Reduce> reduces = new ArrayList<>();
        while (words.accept("REDUCE")) {
            if (reduces.size() == NAMES_MAX) {
                throw Words.bad("GROUPBY", "too many reducers (expected: at most " + NAMES_MAX + ")");
            }
            reduces.add(readReduce());
        }
        add(planner -> {
            List<String> names = new ArrayList<>(fields);
            reduces.forEach(reduce -> names.add(reduce.name));
            List<Integer> columns = fields.stream().map(planner::stepColumn).toList();
            List<Reducer> reducers =
                    reduces.stream().map(reduce -> reducer(planner, reduce)).toList();
            planner.add(new Grouping(columns, reducers), names);
        });
    }

    private Reduce readReduce() {
        Function function = function(Latin1.quoted(words.next("REDUCE")));
        List<String> given = words.counted(function.name(), NAMES_MAX);
        if (words.accept("AS")) {
            return new Reduce(function, given, words.next("AS"));
        }
        String listed = given.stream().map(Arguments::withoutAt).collect(Collectors.joining(","));
        return new Reduce(function, given, Latin1.lowerCase("__generated_alias" + function + listed));
    }

    private static Function function(String name) {
        String upper = name.toUpperCase(Locale.ROOT);
        for (Function function : Function.values()) {
            if (function.name().equals(upper)) {
                return function;
            }
        }
        throw List.of("RANDOM_SAMPLE", "HLL", "HLL_SUM").contains(upper)
                ? SearchException.unsupported("the reducer " + upper)
                : new SearchException("No such reducer: " + name);
    }

    private static Reducer reducer(Planner planner, Reduce reduce) {
        Function function = reduce.function;
        String option = function.name();
        Words given = new Words(reduce.arguments);
        int column = function == Function.COUNT ? Reducer.NO_COLUMN : column(planner, given.next(option));
        int by = Reducer.NO_COLUMN;
        boolean isAscending = true;
        double quantile = 0;
        if (function == Function.FIRST_VALUE && given.accept("BY")) {
            by = column(planner, given.next(option));
            isAscending = given.accept("ASC") || !given.accept("DESC");
        } else if (function == Function.QUANTILE) {
            quantile = given.number(option);
            if (quantile < 0 || quantile > 1) {
                throw new SearchException("Percentage must be between 0.0 and 1.0");
            }
            if (given.hasNext()) {
                given.integer(
                        option, 1, Integer.MAX_VALUE); // Redis's resolution, which an exact quantile does not need
            }
        }
        if (given.hasNext()) {
            throw Words.bad(option, "Unknown argument `" + Latin1.quoted(given.peek()) + "`");
        }
        return new Reducer(function, column, by, isAscending, quantile);
    }

    private static int column(Planner planner, String name) {
        return planner.stepColumn(Arguments.withoutAt(name));
    }
}
