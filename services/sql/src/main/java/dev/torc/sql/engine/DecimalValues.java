package dev.torc.sql.engine;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.schema.impl.ScalarFunctionImpl;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlUserDefinedFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a plan for DECIMAL cells that keep their own places, whereas Calcite expects those of the column's type. Its
 * joins would not match 9.5 with 9.50, and its casts would fill a number up with zeros. The class is public because
 * Calcite's generated code calls it.
 */
public final class DecimalValues extends RexShuttle {
    private static final SqlOperator SHORTEST = function("shortest");
    private static final SqlOperator WIDENED = function("widened");

    private final RexBuilder builder;

    private DecimalValues(RexBuilder builder) {
        this.builder = builder;
    }

    private static SqlOperator function(String method) {
        return new SqlUserDefinedFunction(
                new SqlIdentifier(method, SqlParserPos.ZERO),
                SqlKind.OTHER_FUNCTION,
                ReturnTypes.ARG0,
                null,
                null,
                requireNonNull(ScalarFunctionImpl.create(DecimalValues.class, method)));
    }

    /** @param plan still has its subqueries */
    static RelNode in(RelNode plan) {
        DecimalValues values = new DecimalValues(plan.getCluster().getRexBuilder());
        return plan.accept(new RelHomogeneousShuttle() {
            @Override
            public RelNode visit(RelNode node) {
                return super.visit(node).accept(values);
            }
        });
    }

    @Override
    public RexNode visitCall(RexCall original) {
        RexCall call = (RexCall) super.visitCall(original);
        if (call.isA(SqlKind.CAST) && hasAllPlaces(call.type)) {
            return SqlTypeUtil.isExactNumeric(call.operands.getFirst().getType())
                    ? builder.makeCall(call.type, WIDENED, call.operands)
                    : call;
        }
        if (call.isA(SqlKind.CASE) || call.isA(SqlKind.COALESCE)) {
            List<RexNode> choices = call.operands.stream()
                    .map(one -> one instanceof RexLiteral && hasAllPlaces(one.getType()) ? byValue(one) : one)
                    .toList();
            return choices.equals(call.operands) ? call : call.clone(call.type, choices);
        }
        boolean mayJoin = (call.isA(SqlKind.EQUALS) || call.isA(SqlKind.IS_NOT_DISTINCT_FROM))
                && call.operands.stream().noneMatch(RexUtil::isConstant)
                && call.operands.stream().allMatch(side -> SqlTypeUtil.isDecimal(side.getType()));
        return mayJoin ? call.clone(call.type, byValue(call.operands)) : call;
    }

    /** IN becomes a join with the distinct rows of its subquery, which must not have one number in two forms. */
    @Override
    public RexNode visitSubQuery(RexSubQuery original) {
        RexSubQuery query = (RexSubQuery) super.visitSubQuery(original);
        RelNode rows = in(query.rel);
        if (query.operands.stream().noneMatch(operand -> SqlTypeUtil.isDecimal(operand.getType()))) {
            return query.clone(rows);
        }
        List<RexNode> columns = byValue(builder.identityProjects(rows.getRowType()));
        return query.clone(query.type, byValue(query.operands))
                .clone(LogicalProject.create(rows, List.of(), columns, rows.getRowType(), Set.of()));
    }

    /** The common type with a BIGINT has one place less, because that has 19 digits. */
    private static boolean hasAllPlaces(RelDataType type) {
        return SqlTypeUtil.isDecimal(type) && type.getScale() >= FieldType.PLACES_MAX - 1;
    }

    private List<RexNode> byValue(List<? extends RexNode> cells) {
        return cells.stream().map(this::byValue).toList();
    }

    private RexNode byValue(RexNode cell) {
        return SqlTypeUtil.isDecimal(cell.getType()) ? builder.makeCall(cell.getType(), SHORTEST, List.of(cell)) : cell;
    }

    /** Returns a number without zeros at the end of its fraction. */
    public static @Nullable BigDecimal shortest(@Nullable BigDecimal number) {
        if (number == null) {
            return null;
        }
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }

    /** Casts an exact number to the DECIMAL with the most places, and adds none. */
    public static @Nullable BigDecimal widened(@Nullable Object number) {
        if (number == null) {
            return null;
        }
        BigDecimal exact = number instanceof BigDecimal decimal ? decimal : new BigDecimal(number.toString());
        return exact.setScale(Math.min(exact.scale(), FieldType.PLACES_MAX), RoundingMode.DOWN);
    }
}
