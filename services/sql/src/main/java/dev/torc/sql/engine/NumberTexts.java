package dev.torc.sql.engine;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.util.List;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.schema.impl.ScalarFunctionImpl;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlReturnTypeInference;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlUserDefinedFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a plan so that one function makes texts of numbers; Calcite would write 0.50 as {@code .50}. Parameters get
 * the rule of {@link TextCoercion}. The class is public because Calcite's generated code calls it.
 */
public final class NumberTexts extends RexShuttle {
    static final SqlOperator TEXT = function("text", ReturnTypes.VARCHAR_NULLABLE);
    private static final SqlOperator MATCHES = function("matches", ReturnTypes.BOOLEAN_NULLABLE);

    private final RexBuilder builder;

    private NumberTexts(RexBuilder builder) {
        this.builder = builder;
    }

    private static SqlOperator function(String method, SqlReturnTypeInference result) {
        return new SqlUserDefinedFunction(
                new SqlIdentifier(method, SqlParserPos.ZERO),
                SqlKind.OTHER_FUNCTION,
                result,
                null,
                null,
                requireNonNull(ScalarFunctionImpl.create(NumberTexts.class, method)));
    }

    static RelNode in(RelNode plan) {
        NumberTexts texts = new NumberTexts(plan.getCluster().getRexBuilder());
        return plan.accept(new RelHomogeneousShuttle() {
            @Override
            public RelNode visit(RelNode node) {
                return super.visit(node).accept(texts);
            }
        });
    }

    @Override
    public RexNode visitCall(RexCall original) {
        RexCall call = (RexCall) super.visitCall(original);
        if (call.isA(SqlKind.CAST) || call.isA(SqlKind.SAFE_CAST)) {
            RexNode number = call.operands.getFirst();
            if (SqlTypeUtil.isCharacter(call.type) && SqlTypeUtil.isNumeric(number.getType())) {
                return call.clone(call.type, List.of(textOf(number)));
            }
        } else if (call.isA(SqlKind.EQUALS) || call.isA(SqlKind.NOT_EQUALS)) {
            for (int side = 0; side < 2; side++) {
                if (RexUtil.removeCast(call.operands.get(side)) instanceof RexDynamicParam parameter
                        && SqlTypeUtil.isNumeric(parameter.getType())
                        && parameter.getType().getSqlTypeName()
                                == call.operands.get(side).getType().getSqlTypeName()) {
                    return matching(call, call.operands.get(1 - side), parameter);
                }
            }
        }
        return call;
    }

    /** The parameter loses its type, so that its value arrives as it was set: as a text or as a number. */
    private RexNode matching(RexCall comparison, RexNode number, RexDynamicParam parameter) {
        RelDataType any = builder.getTypeFactory()
                .createTypeWithNullability(builder.getTypeFactory().createSqlType(SqlTypeName.ANY), true);
        RexNode matches =
                builder.makeCall(MATCHES, number, textOf(number), builder.makeDynamicParam(any, parameter.getIndex()));
        return comparison.isA(SqlKind.EQUALS) ? matches : builder.makeCall(SqlStdOperatorTable.NOT, matches);
    }

    private RexNode textOf(RexNode number) {
        RelDataType text = builder.getTypeFactory().createSqlType(SqlTypeName.VARCHAR);
        return builder.makeCall(TEXT, number, builder.makeNullLiteral(text));
    }

    /** @param stored is filled in by {@link StoredTexts}, and is null for a number that the query computed */
    public static @Nullable String text(@Nullable Object number, @Nullable String stored) {
        if (number == null) {
            return null;
        }
        return stored != null ? stored : number instanceof BigDecimal exact ? exact.toPlainString() : number.toString();
    }

    /** Returns whether a number equals a parameter, or null if either is NULL. */
    public static @Nullable Boolean matches(
            @Nullable Object number, @Nullable String text, @Nullable Object parameter) {
        if (number == null || parameter == null) {
            return null;
        }
        if (!(parameter instanceof Number other)) {
            return parameter.equals(text);
        }
        return number instanceof Double approximate
                ? approximate == other.doubleValue()
                : new BigDecimal(number.toString()).compareTo(new BigDecimal(other.toString())) == 0;
    }
}
