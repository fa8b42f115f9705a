package dev.torc.sql.engine;

import dev.torc.sql.keys.Entry;
import dev.torc.sql.keys.Selection;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.DataContext;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.schema.TranslatableTable;
import org.apache.calcite.schema.impl.AbstractTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** A table whose rows are made of keys. Its first column is the key. */
abstract class CacheTable extends AbstractTable implements TranslatableTable {
    static final int KEY = 0;

    final Function<DataContext, Execution> executions;

    CacheTable(Function<DataContext, Execution> executions) {
        this.executions = executions;
    }

    /** Returns what has to be read for the used columns of the rows that may meet the conditions. */
    abstract Selection selection(ImmutableBitSet used, Conditions conditions);

    /**
     * Returns a key's row, or null if the key is not in this table. Unused columns may be null.
     * {@link KeyScan#withTexts} says what follows the table's own columns.
     */
    abstract @Nullable Object @Nullable [] row(Entry entry, ImmutableBitSet used);

    @Override
    public RelNode toRel(RelOptTable.ToRelContext context, RelOptTable table) {
        return new KeyScan(
                context.getCluster(),
                table,
                table.getRowType(),
                ImmutableBitSet.range(table.getRowType().getFieldCount()),
                List.of());
    }
}
