package dev.torc.sql.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.calcite.jdbc.JavaTypeFactoryImpl;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeSystemImpl;
import org.apache.calcite.rel.type.StructKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;

/** Calcite's types with Unicode text, averages that keep their fraction, and checked names of columns. */
final class TypeFactory extends JavaTypeFactoryImpl {
    /** Calcite names the parameters of a prepared statement ?0, ?1 and so on. */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_$ ]*|\\?[0-9]+");

    TypeFactory() {
        super(new RelDataTypeSystemImpl() {
            @Override
            public boolean shouldConvertRaggedUnionTypesToVarying() {
                return true; // else CASE and UNION pad their texts with spaces
            }

            @Override
            public int getMaxPrecision(SqlTypeName type) {
                return type == SqlTypeName.DECIMAL
                        ? FieldType.WHOLE_DIGITS_MAX + FieldType.PLACES_MAX
                        : super.getMaxPrecision(type);
            }

            @Override
            public int getDefaultPrecision(SqlTypeName type) {
                return type == SqlTypeName.DECIMAL ? getMaxPrecision(type) : super.getDefaultPrecision(type);
            }

            @Override
            public int getMaxScale(SqlTypeName type) {
                return type == SqlTypeName.DECIMAL ? FieldType.PLACES_MAX : super.getMaxScale(type);
            }

            @Override
            public RelDataType deriveAvgAggType(RelDataTypeFactory types, RelDataType argument) {
                return SqlTypeUtil.isExactNumeric(argument) ? retyped(types, argument, SqlTypeName.DOUBLE) : argument;
            }

            @Override
            public RelDataType deriveCovarType(RelDataTypeFactory types, RelDataType first, RelDataType second) {
                return deriveAvgAggType(types, first);
            }

            @Override
            public RelDataType deriveSumType(RelDataTypeFactory types, RelDataType argument) {
                return SqlTypeUtil.isIntType(argument)
                        ? retyped(types, argument, SqlTypeName.DECIMAL) // a BIGINT would overflow silently
                        : super.deriveSumType(types, argument);
            }
        });
    }

    static RelDataType retyped(RelDataTypeFactory types, RelDataType type, SqlTypeName name) {
        return types.createTypeWithNullability(types.createSqlType(name), type.isNullable());
    }

    @Override
    public Charset getDefaultCharset() {
        return UTF_8;
    }

    /**
     * Checks every type of rows, because Calcite may copy the names of columns into the Java code that it generates.
     */
    @Override
    protected RelDataType canonize(StructKind kind, List<String> names, List<RelDataType> types, boolean nullable) {
        for (String name : names) {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "column name \"" + name + "\" (expected: letters, digits, _ and spaces)");
            }
        }
        return super.canonize(kind, names, types, nullable);
    }
}
