package dev.torc.search.request;

import dev.torc.search.query.Query;
import dev.torc.search.query.Selection;
import dev.torc.search.request.Column.Kind;
import dev.torc.search.request.Step.Grouping;
import dev.torc.search.request.Step.Page;
import dev.torc.search.request.Step.SortKey;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Field.Flag;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes a {@link Plan}: finds what the names in a request mean, and loads only what a step or the result needs. */
final class Planner {
    /** The most fields that one list of a request may name, and the most that a search loads. */
    static final int FIELDS_MAX = 1_024;

    private final Schema schema;
    private final Selection selection;
    private final @Nullable Set<String> keys;
    private final int dialect;
    private final Set<String> distances = new LinkedHashSet<>();
    private final List<Column> columns = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();

    /** The names that an entry's row shows. */
    private final Map<String, Column> shown = new LinkedHashMap<>();

    /** The names and columns of the last GROUPBY's rows, or null before the first one. */
    private @Nullable Map<String, Integer> grouped;

    /** For each column of those rows that has the first of several values, the column that has all of them. */
    private Map<Integer, Integer> groupedArrays = Map.of();

    private boolean loadsContent;

    /** @param keys see {@link Plan#keys} */
    Planner(Schema schema, Selection selection, @Nullable Set<String> keys, int dialect) {
        this.schema = schema;
        this.selection = selection;
        this.keys = keys;
        this.dialect = dialect;
        if (selection.nearest() != null) {
            distances.add(selection.nearest().alias());
        }
        Query.forEachNamedRange(selection.filter(), near -> distances.add(Objects.requireNonNull(near.alias())));
    }

    void showDistances() {
        distances.forEach(alias -> show(alias, alias));
    }

    /** Shows a distance, the key, a field of the schema, a hash's field or a JSONPath. The first use of a name wins. */
    void show(String source, String name) {
        shown.putIfAbsent(name, columnOf(source));
        if (shown.size() > FIELDS_MAX) {
            throw tooManyFields();
        }
    }

    void showContent() {
        loadsContent = true;
    }

    private Column columnOf(String source) {
        if (distances.contains(source)) {
            return new Column(Kind.DISTANCE, source);
        }
        Field field = schema.field(source);
        if (field == null) {
            Kind kind = showsArrays() && source.startsWith("$") ? Kind.FIRST_VALUE : Kind.TEXT;
            return source.equals(Column.KEY.name()) ? Column.KEY : new Column(kind, source);
        }
        return new Column(field.type() instanceof FieldType.Numeric ? Kind.NUMBER : Kind.TEXT, field.identifier());
    }

    /** Returns the column by which FT.SEARCH sorts for a name. */
    int sortColumn(String name) {
        return numberOf(schema.field(name) == null && shown.containsKey(name) ? shown.get(name) : unloaded(name));
    }

    /** Returns the column that a step of FT.AGGREGATE names. A field of the schema is loaded for it, and shown. */
    int stepColumn(String name) {
        if (grouped == null) {
            return numberOf(shown.computeIfAbsent(name, this::unloaded));
        }
        Integer column = grouped.get(name);
        if (column == null) {
            throw unknown(name);
        }
        return column;
    }

    private Column unloaded(String name) {
        Column column = columnOf(name);
        Field field = schema.field(name);
        if (column.kind() != Kind.TEXT && column.kind() != Kind.FIRST_VALUE) {
            return column;
        }
        if (field == null) {
            if (loadsContent) {
                return column;
            }
            throw unknown(name);
        }
        boolean isWords = field.type() instanceof FieldType.Text || field.type() instanceof FieldType.Tag;
        boolean isFolded =
                isWords && field.has(Flag.SORTABLE) && !field.has(Flag.UNF) && !field.has(Flag.CASESENSITIVE);
        return isFolded ? new Column(Kind.FOLDED, column.name()) : column;
    }

    private static SearchException unknown(String name) {
        return new SearchException("Property `" + Latin1.quoted(name) + "` not loaded nor in schema");
    }

    private static SearchException tooManyFields() {
        return new SearchException("ERR too many fields to load (expected: at most " + FIELDS_MAX + ")");
    }

    private int numberOf(Column column) {
        int number = columns.indexOf(column);
        if (number >= 0) {
            return number;
        }
        if (columns.size() == FIELDS_MAX) {
            throw tooManyFields();
        }
        columns.add(column);
        return columns.size() - 1;
    }

    void add(Page page) {
        steps.add(page);
    }

    /** @param names those of the grouping's columns and reducers */
    void add(Grouping grouping, List<String> names) {
        List<Integer> groupColumns = new ArrayList<>(grouping.columns());
        int width = groupColumns.size();
        Map<Integer, Integer> nextArrays = new HashMap<>();
        for (int i = 0; i < width; i++) {
            int array = shownFor(groupColumns.get(i));
            if (array != groupColumns.get(i)) {
                nextArrays.put(i, groupColumns.size());
                groupColumns.add(array);
            }
        }
        steps.add(new Grouping(groupColumns, grouping.reducers()));
        groupedArrays = nextArrays;
        grouped = new LinkedHashMap<>();
        for (String name : names) {
            int column = grouped.size() < width ? grouped.size() : grouped.size() + nextArrays.size();
            if (grouped.putIfAbsent(name, column) != null) {
                throw new SearchException("Property `" + Latin1.quoted(name) + "` specified more than once");
            }
        }
    }

    Plan plan() {
        Map<String, Integer> names = shownColumns();
        Step given = steps.isEmpty() ? Page.ALL : steps.getFirst();
        Step first = selection.nearest() == null ? given : nearestFor(given, selection.nearest());
        List<Step> later = first instanceof Grouping ? steps.subList(1, steps.size()) : steps;
        return new Plan(
                selection,
                keys,
                dialect,
                columns,
                loadsContent && grouped == null,
                first,
                orderedField(first),
                later,
                names);
    }

    private boolean showsArrays() {
        return schema.source() == Schema.Source.JSON && dialect >= Column.ARRAYS_DIALECT;
    }

    private Map<String, Integer> shownColumns() {
        Map<String, Integer> numbers = new LinkedHashMap<>();
        if (grouped != null) {
            grouped.forEach((name, column) -> numbers.put(name, shownFor(column)));
        } else {
            shown.forEach((name, column) -> numbers.put(name, shownFor(column)));
        }
        return numbers;
    }

    /** Steps compute with a field's first value. From dialect 3 on, replies and groups have all of its values. */
    private int shownFor(int column) {
        return grouped != null ? groupedArrays.getOrDefault(column, column) : shownFor(columns.get(column));
    }

    private int shownFor(Column column) {
        return numberOf(showsArrays() && column.needsValue() ? new Column(Kind.ARRAY, column.name()) : column);
    }

    /** Returns the page of the nearest rows that a step needs. So KNN's count holds for all shards together. */
    private Page nearestFor(Step next, Selection.Nearest nearest) {
        List<SortKey> byDistance = List.of(new SortKey(numberOf(new Column(Kind.DISTANCE, nearest.alias())), true));
        int count = nearest.count();
        if (next instanceof Page page && (page.keys().isEmpty() || page.keys().equals(byDistance) || page.end() == 0)) {
            count = Math.min(count, page.end());
        }
        return new Page(byDistance, 0, count);
    }

    private @Nullable Field orderedField(Step first) {
        if (!(first instanceof Page page) || page.keys().isEmpty()) {
            return null;
        }
        Column column = columns.get(page.keys().getFirst().column());
        if (column.kind() != Kind.NUMBER || mayFindSeveral(column.name())) {
            return null;
        }
        return schema.fields().stream()
                .filter(field -> field.type() instanceof FieldType.Numeric
                        && field.identifier().equals(column.name()))
                .findFirst()
                .orElse(null);
    }

    /** Rows are sorted by the first number that a path finds, but an index knows them by all. */
    private boolean mayFindSeveral(String identifier) {
        return schema.source() == Schema.Source.JSON
                && (identifier.contains("..") || identifier.chars().anyMatch(c -> "*?:,".indexOf(c) >= 0));
    }
}
