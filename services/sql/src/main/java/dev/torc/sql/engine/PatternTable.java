package dev.torc.sql.engine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import dev.torc.sql.keys.Entry;
import dev.torc.sql.keys.KeyPattern;
import dev.torc.sql.keys.Selection;
import dev.torc.store.types.JsonType;
import java.sql.SQLDataException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.calcite.DataContext;
import org.apache.calcite.DataContexts;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** The hashes and JSON objects whose keys match a pattern. The fields in a sample of them become columns. */
final class PatternTable extends CacheTable {
    private static final int COLUMNS_MAX = 200;
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

    private record Column(String name, String field, FieldType type) {
        Object convert(JsonNode value, Entry entry) {
            if (!type.holds(value, isHash(entry))) {
                throw Execution.fail(new SQLDataException("the field " + field + " of " + entry.key()
                        + " has another type than in the sampled keys: raise the sample, or use JSON_VALUE on the"
                        + " table keys"));
            }
            return type.convert(value);
        }
    }

    private final KeyPattern pattern;
    private final List<Column> columns = new ArrayList<>();

    PatternTable(Function<DataContext, Execution> executions, KeyPattern pattern, Execution sampling, int sampleSize) {
        super(executions);
        this.pattern = pattern;
        Map<String, FieldSample> fields = new TreeMap<>();
        Iterator<Entry> sample =
                sampling.entries(selection(ImmutableBitSet.of(), new Conditions(List.of(), DataContexts.EMPTY)));
        for (int i = 0; i < sampleSize && sample.hasNext(); i++) {
            addFields(sample.next(), fields);
        }
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        taken.add("key");
        fields.forEach((field, values) -> {
            String name = field.replaceAll("[^\\p{L}\\p{N}_]|^$", "_");
            while (!taken.add(name)) {
                name += "_";
            }
            columns.add(new Column(name, field, values.type()));
        });
    }

    private static void addFields(Entry entry, Map<String, FieldSample> fields) {
        for (Map.Entry<String, JsonNode> field : parsed(entry).properties()) {
            fields.computeIfAbsent(field.getKey(), _ -> new FieldSample()).add(field.getValue(), isHash(entry));
        }
        if (fields.size() > COLUMNS_MAX) {
            throw new IllegalArgumentException("keys like " + entry.key() + " have more than " + COLUMNS_MAX
                    + " different fields: use JSON_VALUE on the table keys");
        }
    }

    private static boolean isHash(Entry entry) {
        return "hash".equals(entry.type());
    }

    private static JsonNode parsed(Entry entry) {
        try {
            return JSON.readTree(entry.value());
        } catch (JsonProcessingException e) {
            return JSON.missingNode();
        }
    }

    @Override
    public RelDataType getRowType(RelDataTypeFactory types) {
        RelDataTypeFactory.Builder row = types.builder().add("key", SqlTypeName.VARCHAR);
        columns.forEach(column ->
                row.add(column.name, SqlTypeName.valueOf(column.type.name())).nullable(true));
        return row.build();
    }

    @Override
    Selection selection(ImmutableBitSet used, Conditions conditions) {
        List<KeyPattern> patterns = new ArrayList<>(conditions.patterns(KEY));
        patterns.add(pattern);
        return new Selection(
                patterns,
                conditions.values(KEY),
                Set.of("hash", "string", JsonType.TYPE.name()),
                Set.of(Selection.Detail.VALUE));
    }

    @Override
    @Nullable Object @Nullable [] row(Entry entry, ImmutableBitSet used) {
        JsonNode object = parsed(entry);
        if (!object.isObject()) {
            return null;
        }
        int width = 1 + columns.size();
        @Nullable Object[] row = new @Nullable Object[2 * width];
        row[KEY] = entry.key();
        for (int index : used.clear(KEY)) {
            Column column = columns.get(index % width - 1);
            JsonNode value = object.path(column.field);
            if (!value.isNull() && !value.isMissingNode()) {
                Object cell = column.convert(value, entry);
                row[index] = index < width ? cell : FieldType.VARCHAR.convert(value);
            }
        }
        return row;
    }
}
