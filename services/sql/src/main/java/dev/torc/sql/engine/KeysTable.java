package dev.torc.sql.engine;

import dev.torc.sql.keys.Entry;
import dev.torc.sql.keys.Selection;
import dev.torc.sql.keys.Selection.Detail;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.DataContext;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** The table {@code keys}, with a row for each key. */
final class KeysTable extends CacheTable {
    private static final int TYPE = 1;
    private static final List<Detail> COLUMNS_AFTER_KEY = List.of(Detail.TYPE, Detail.TTL, Detail.BYTES, Detail.VALUE);

    KeysTable(Function<DataContext, Execution> executions) {
        super(executions);
    }

    @Override
    public RelDataType getRowType(RelDataTypeFactory types) {
        RelDataTypeFactory.Builder row = types.builder().add("key", SqlTypeName.VARCHAR);
        for (Detail detail : COLUMNS_AFTER_KEY) {
            boolean isNumber = detail == Detail.TTL || detail == Detail.BYTES;
            row.add(detail.name().toLowerCase(Locale.ROOT), isNumber ? SqlTypeName.BIGINT : SqlTypeName.VARCHAR)
                    .nullable(true);
        }
        return row.build();
    }

    @Override
    Selection selection(ImmutableBitSet used, Conditions conditions) {
        Set<Detail> details = new HashSet<>();
        used.clear(KEY).forEach(column -> details.add(COLUMNS_AFTER_KEY.get(column - 1)));
        return new Selection(conditions.patterns(KEY), conditions.values(KEY), conditions.values(TYPE), details);
    }

    @Override
    @Nullable Object[] row(Entry entry, ImmutableBitSet used) {
        return new @Nullable Object[] {entry.key(), entry.type(), entry.ttlSeconds(), entry.bytes(), entry.value()};
    }
}
