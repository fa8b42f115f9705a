package dev.torc.sql.engine;

import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.implicit.TypeCoercionImpl;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a text is compared with a number. They are equal only if the number is written as that text, so
 * {@code '1.10'} does not find 1.1. The text counts as a number where the query asks for an order, has a number without
 * quotes, or computes one.
 */
final class TextCoercion extends TypeCoercionImpl {
    /** The decimal places of a text that a function, such as SUM, takes as a number. */
    private static final int ARGUMENT_PLACES = 9;

    private boolean isByValue;

    TextCoercion(RelDataTypeFactory types, SqlValidator validator) {
        super(types, validator);
    }

    @Override
    public boolean binaryComparisonCoercion(SqlCallBinding binding) {
        SqlKind kind = binding.getOperator().getKind();
        boolean isOrder = kind == SqlKind.BETWEEN || kind.belongsTo(SqlKind.ORDER_COMPARISON);
        return with(isOrder || hasNumber(binding), () -> super.binaryComparisonCoercion(binding));
    }

    @Override
    public boolean inOperationCoercion(SqlCallBinding binding) {
        return with(hasNumber(binding), () -> super.inOperationCoercion(binding));
    }

    private boolean with(boolean byValue, BooleanSupplier coercion) {
        boolean before = isByValue;
        isByValue = byValue;
        try {
            return coercion.getAsBoolean();
        } finally {
            isByValue = before;
        }
    }

    private static boolean hasNumber(SqlCallBinding binding) {
        return binding.operands().stream().anyMatch(TextCoercion::isNumber);
    }

    private static boolean isNumber(SqlNode node) {
        return switch (node) {
            case SqlNodeList list -> list.stream().allMatch(TextCoercion::isNumber);
            case SqlCall row
            when row.getKind() == SqlKind.ROW -> row.getOperandList().stream().allMatch(TextCoercion::isNumber);
            default ->
                node instanceof SqlNumericLiteral
                        || node.isA(SqlKind.BINARY_ARITHMETIC)
                        || node.isA(Set.of(SqlKind.SUM, SqlKind.AVG));
        };
    }

    @Override
    public @Nullable RelDataType commonTypeForBinaryComparison(@Nullable RelDataType a, @Nullable RelDataType b) {
        if (a == null || b == null || !(isTextAndNumber(a, b) || isTextAndNumber(b, a))) {
            return super.commonTypeForBinaryComparison(a, b);
        }
        RelDataType common;
        if (!isByValue) {
            common = factory.createSqlType(SqlTypeName.VARCHAR);
        } else if (SqlTypeUtil.isApproximateNumeric(a) || SqlTypeUtil.isApproximateNumeric(b)) {
            common = factory.createSqlType(SqlTypeName.DOUBLE);
        } else {
            common = SqlTypeUtil.getMaxPrecisionScaleDecimal(factory); // the number's own type would round the text
        }
        return factory.createTypeWithNullability(common, a.isNullable() || b.isNullable());
    }

    @Override
    public @Nullable RelDataType implicitCast(RelDataType given, SqlTypeFamily expected) {
        RelDataType type = super.implicitCast(given, expected);
        return type != null && SqlTypeUtil.isCharacter(given) && SqlTypeUtil.isDecimal(type)
                ? factory.createSqlType(SqlTypeName.DECIMAL, type.getPrecision(), ARGUMENT_PLACES)
                : type;
    }

    private static boolean isTextAndNumber(RelDataType text, RelDataType number) {
        return SqlTypeUtil.isCharacter(text) && SqlTypeUtil.isNumeric(number);
    }
}
