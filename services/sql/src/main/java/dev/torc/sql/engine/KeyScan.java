package dev.torc.sql.engine;

import com.google.common.collect.Streams;
import dev.torc.sql.keys.Selection;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.DataContext;
import org.apache.calcite.DataContexts;
import org.apache.calcite.adapter.enumerable.EnumerableConvention;
import org.apache.calcite.adapter.enumerable.EnumerableRel;
import org.apache.calcite.adapter.enumerable.EnumerableRelImplementor;
import org.apache.calcite.adapter.enumerable.JavaRowFormat;
import org.apache.calcite.adapter.enumerable.PhysTypeImpl;
import org.apache.calcite.linq4j.Enumerable;
import org.apache.calcite.linq4j.Linq4j;
import org.apache.calcite.linq4j.tree.Blocks;
import org.apache.calcite.linq4j.tree.Expressions;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.ImmutableBitSet;

/** The leaf of a plan: reads the rows of a table. It is public because Calcite's generated code calls it. */
public final class KeyScan extends TableScan implements EnumerableRel {
    private final CacheTable source;
    private final ImmutableBitSet used;
    private final List<RexNode> conditions;

    KeyScan(
            RelOptCluster cluster,
            RelOptTable table,
            RelDataType columns,
            ImmutableBitSet used,
            List<RexNode> conditions) {
        super(cluster, cluster.traitSetOf(EnumerableConvention.INSTANCE), List.of(), table);
        this.source = table.unwrapOrThrow(CacheTable.class);
        this.rowType = columns;
        this.used = used;
        this.conditions = conditions;
    }

    /** Returns a scan that fills only these columns, and may skip rows that fail these conditions. */
    KeyScan narrowed(ImmutableBitSet columns, List<RexNode> required) {
        return new KeyScan(getCluster(), table, getRowType(), columns, required);
    }

    /** Returns a scan whose n columns are followed by n more, with the stored text of each DOUBLE. */
    KeyScan withTexts() {
        RelDataTypeFactory.Builder row = getCluster().getTypeFactory().builder();
        row.addAll(getRowType().getFieldList());
        getRowType()
                .getFieldNames()
                .forEach(name -> row.add(name + "$text", SqlTypeName.VARCHAR).nullable(true));
        return new KeyScan(getCluster(), table, row.build(), used, conditions);
    }

    private Selection selection(DataContext context) {
        return source.selection(used, new Conditions(conditions, context));
    }

    @Override
    public RelWriter explainTerms(RelWriter writer) {
        // Calcite takes scans with equal terms for the same scan.
        return super.explainTerms(writer)
                .item("reads", selection(DataContexts.EMPTY).toString())
                .item("columns", used.toString())
                .itemIf(
                        "texts",
                        true,
                        getRowType().getFieldCount() > table.getRowType().getFieldCount())
                .itemIf("conditions", conditions.toString(), !conditions.isEmpty());
    }

    @Override
    public EnumerableRel.Result implement(EnumerableRelImplementor implementor, EnumerableRel.Prefer prefer) {
        return implementor.result(
                PhysTypeImpl.of(implementor.getTypeFactory(), getRowType(), JavaRowFormat.ARRAY),
                Blocks.toBlock(Expressions.call(implementor.stash(this, KeyScan.class), "rows", DataContext.ROOT)));
    }

    /** Returns the rows as arrays. Calcite expects a row of one column as its bare value. */
    public Enumerable<Object> rows(DataContext context) {
        Execution execution = source.executions.apply(context);
        int width = getRowType().getFieldCount();
        Iterable<Object> rows = () -> execution.rows(
                this,
                () -> Streams.stream(execution.entries(selection(context)))
                        .map(entry -> source.row(entry, used))
                        .filter(Objects::nonNull)
                        .<Object>map(row -> width == 1 ? row[0] : Arrays.copyOf(row, width))
                        .iterator());
        return Linq4j.asEnumerable(rows);
    }
}
