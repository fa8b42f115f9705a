package dev.torc.sql.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.calcite.util.mapping.Mappings;

/**
 * Rewrites a plan so that a DOUBLE becomes the text that it was read from: {@code 1.10}, not {@code 1.1}. Column i of
 * each node moves to 2i, and its stored text travels beside it at 2i + 1. That text is NULL for computed numbers and
 * for other types. The planner later removes the columns that nothing reads.
 *
 * <p>A DOUBLE alone would find {@code 1.1} for the version {@code '1.10'}, and text alone would sort 9.00 behind 12.50.
 * A DECIMAL would break JDBC programs, which expect a {@code Double}.
 */
final class StoredTexts extends RexShuttle {
    /** For aggregates that pick one of their numbers, the function that picks its text. */
    private static final Map<SqlKind, SqlAggFunction> PICKS = Map.of(
            SqlKind.MIN, SqlStdOperatorTable.ARG_MIN,
            SqlKind.MAX, SqlStdOperatorTable.ARG_MAX,
            SqlKind.SINGLE_VALUE, SqlStdOperatorTable.MIN);

    private final RexBuilder builder;
    private final RexNode none;
    private final Map<CorrelationId, RexNode> outerRows = new HashMap<>();
    private boolean isNeeded;

    private StoredTexts(RexBuilder builder) {
        this.builder = builder;
        none = builder.makeNullLiteral(builder.getTypeFactory().createSqlType(SqlTypeName.VARCHAR));
    }

    /** @param plan has no subqueries left, and has passed {@link NumberTexts} */
    static RelNode in(RelNode plan) {
        StoredTexts texts = new StoredTexts(plan.getCluster().getRexBuilder());
        RelNode rewritten = texts.values(plan);
        return texts.isNeeded ? rewritten : plan;
    }

    /** Returns a rewritten node without its texts. */
    private RelNode values(RelNode node) {
        RelNode wide = withTexts(node);
        List<RexNode> cells =
                IntStream.range(0, width(node)).mapToObj(i -> cell(wide, 2 * i)).toList();
        return LogicalProject.create(wide, List.of(), cells, node.getRowType(), Set.of());
    }

    private RelNode withTexts(RelNode node) {
        RelTraitSet traits = node.getTraitSet();
        return switch (node) {
            case KeyScan scan -> {
                RelNode wide = scan.withTexts();
                yield paired(wide, width(scan), i -> cell(wide, i), i -> cell(wide, width(scan) + i));
            }
            case Project project -> {
                RelNode input = withTexts(project.getInput());
                List<RexNode> cells = visitList(project.getProjects());
                yield paired(input, cells.size(), cells::get, i -> text(cells.get(i)));
            }
            case Filter filter -> filter.copy(traits, withTexts(filter.getInput()), apply(filter.getCondition()));
            case Join join ->
                join.copy(
                        traits,
                        apply(join.getCondition()),
                        withTexts(join.getLeft()),
                        withTexts(join.getRight()),
                        join.getJoinType(),
                        join.isSemiJoinDone());
            case Correlate loop -> {
                RelNode left = withTexts(loop.getLeft());
                CorrelationId id = loop.getCorrelationId();
                outerRows.put(id, builder.makeCorrel(left.getRowType(), id));
                RelNode right = withTexts(loop.getRight());
                yield loop.copy(traits, left, right, id, RelOptUtil.correlationColumns(id, right), loop.getJoinType());
            }
            case Sort sort ->
                LogicalSort.create(
                        withTexts(sort.getInput()),
                        RexUtil.apply(doubling(sort), sort.collation),
                        sort.offset,
                        sort.fetch);
            case Union union
            when union.all ->
                union.copy(
                        traits, union.getInputs().stream().map(this::withTexts).toList());
            case Union union ->
                grouped(LogicalAggregate.create(
                        union.copy(traits, union.getInputs(), true),
                        List.of(),
                        ImmutableBitSet.range(width(union)),
                        null,
                        List.of()));
            case Aggregate aggregate -> grouped(aggregate);
            default -> {
                RelNode copy = node.copy(
                        traits, node.getInputs().stream().map(this::values).toList());
                yield paired(copy, width(copy), i -> cell(copy, i), _ -> none);
            }
        };
    }

    /** A group that has one number in several forms gets the shortest text. */
    private RelNode grouped(Aggregate aggregate) {
        RelNode input = withTexts(aggregate.getInput());
        Mappings.TargetMapping doubling = doubling(aggregate.getInput());
        List<AggregateCall> calls = new ArrayList<>();
        aggregate.getAggCallList().forEach(call -> calls.add(call.transform(doubling)));
        Map<Integer, RexNode> texts = new HashMap<>();
        int keys = aggregate.getGroupCount();
        for (int i = 0; i < width(aggregate); i++) {
            AggregateCall call = i < keys ? null : calls.get(i - keys);
            SqlAggFunction pick = call == null ? SqlStdOperatorTable.MIN : PICKS.get(call.getAggregation().kind);
            if (pick != null && isDouble(cell(aggregate, i))) {
                int value = call == null
                        ? 2 * aggregate.getGroupSet().nth(i)
                        : call.getArgList().getFirst();
                boolean isOrdered = pick.kind == SqlKind.ARG_MIN || pick.kind == SqlKind.ARG_MAX;
                texts.put(i, builder.makeInputRef(none.getType(), keys + calls.size()));
                calls.add(AggregateCall.create(
                        pick,
                        false,
                        false,
                        false,
                        List.of(),
                        isOrdered ? List.of(value + 1, value) : List.of(value + 1),
                        call == null ? -1 : call.filterArg,
                        null,
                        RelCollations.EMPTY,
                        none.getType(),
                        null));
            }
        }
        RelNode groups = aggregate.copy(
                aggregate.getTraitSet(),
                input,
                aggregate.getGroupSet().permute(doubling),
                aggregate.getGroupSets().stream()
                        .map(set -> set.permute(doubling))
                        .toList(),
                calls);
        return paired(groups, width(aggregate), i -> cell(groups, i), i -> texts.getOrDefault(i, none));
    }

    private RelNode paired(RelNode input, int width, IntFunction<RexNode> values, IntFunction<RexNode> texts) {
        List<RexNode> cells = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            cells.add(values.apply(i));
            cells.add(isDouble(cells.getLast()) ? texts.apply(i) : none);
        }
        return LogicalProject.create(input, List.of(), cells, (List<String>) null, Set.of());
    }

    /** Returns the stored text of an expression that is rewritten already. */
    private RexNode text(RexNode value) {
        if (!isDouble(value)) {
            return none;
        }
        return switch (value) {
            case RexInputRef column -> builder.makeInputRef(none.getType(), column.getIndex() + 1);
            case RexFieldAccess outer
            when outer.getReferenceExpr() instanceof RexCorrelVariable row ->
                builder.makeFieldAccess(row, outer.getField().getIndex() + 1);
            case RexCall cast when cast.isA(SqlKind.CAST) -> text(cast.operands.getFirst());
            case RexCall choice
            when choice.isA(SqlKind.CASE) ->
                choice.clone(
                        none.getType(),
                        choice.operands.stream()
                                .map(one -> SqlTypeUtil.isBoolean(one.getType()) ? one : text(one))
                                .toList());
            default -> none;
        };
    }

    @Override
    public RexNode visitInputRef(RexInputRef column) {
        return builder.makeInputRef(column.getType(), 2 * column.getIndex());
    }

    @Override
    public RexNode visitFieldAccess(RexFieldAccess access) {
        return access.getReferenceExpr() instanceof RexCorrelVariable row && outerRows.containsKey(row.id)
                ? builder.makeFieldAccess(
                        outerRows.get(row.id), 2 * access.getField().getIndex())
                : super.visitFieldAccess(access);
    }

    @Override
    public RexNode visitCall(RexCall original) {
        RexCall call = (RexCall) super.visitCall(original);
        RexNode number = call.op.equals(NumberTexts.TEXT) ? call.operands.getFirst() : none;
        isNeeded |= isDouble(number);
        return isDouble(number) ? call.clone(call.type, List.of(number, text(number))) : call;
    }

    private static boolean isDouble(RexNode cell) {
        return cell.getType().getSqlTypeName() == SqlTypeName.DOUBLE;
    }

    private static RexNode cell(RelNode node, int column) {
        return RexInputRef.of(column, node.getRowType());
    }

    private static int width(RelNode node) {
        return node.getRowType().getFieldCount();
    }

    private static Mappings.TargetMapping doubling(RelNode node) {
        return Mappings.target(i -> 2 * i, width(node), 2 * width(node));
    }
}
