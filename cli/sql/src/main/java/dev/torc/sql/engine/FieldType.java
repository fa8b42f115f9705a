package dev.torc.sql.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;
import org.apache.calcite.sql.type.SqlTypeName;

/** The type of a field in a hash or in a JSON object. */
enum FieldType {
    NULL,
    BOOLEAN,
    INTEGER,
    FRACTION,
    TEXT;

    /** Numbers with leading zeros, such as postal codes, stay text. */
    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9][0-9]{0,17}");

    private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9][0-9]{0,14})\\.[0-9]{1,20}");

    /** @param isOfHash hashes have only strings, so their numbers are recognized by their digits */
    static FieldType of(JsonNode value, boolean isOfHash) {
        if (value.isNull() || value.isMissingNode()) {
            return NULL;
        }
        if (isOfHash ? WHOLE.matcher(value.asText()).matches() : value.isInt() || value.isLong()) {
            return INTEGER;
        }
        if (isOfHash ? DECIMAL.matcher(value.asText()).matches() : value.isFloatingPointNumber()) {
            return FRACTION;
        }
        return value.isBoolean() ? BOOLEAN : TEXT;
    }

    /** Returns the narrowest type that holds the values of both types. */
    FieldType common(FieldType other) {
        if (this == other || other == NULL) {
            return this;
        }
        if (this == NULL) {
            return other;
        }
        return isNumber() && other.isNumber() ? FRACTION : TEXT;
    }

    private boolean isNumber() {
        return this == INTEGER || this == FRACTION;
    }

    SqlTypeName sql() {
        return switch (this) {
            case BOOLEAN -> SqlTypeName.BOOLEAN;
            case INTEGER -> SqlTypeName.BIGINT;
            case FRACTION -> SqlTypeName.DOUBLE;
            case NULL, TEXT -> SqlTypeName.VARCHAR;
        };
    }

    Object convert(JsonNode value) {
        return switch (this) {
            case BOOLEAN -> value.asBoolean();
            case INTEGER -> Long.valueOf(value.asText());
            case FRACTION -> Double.valueOf(value.asText());
            case NULL, TEXT -> value.isTextual() ? value.asText() : value.toString();
        };
    }
}
