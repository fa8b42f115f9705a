package dev.torc.sql.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * The type of a field in a hash or in a JSON object, the narrowest first. Hashes have only texts. Such a text is a
 * number only if a DECIMAL gives the same text back: {@code 0815} is none.
 */
enum FieldType {
    BOOLEAN,
    BIGINT,
    DOUBLE,
    /** Each value keeps its own number of decimal places. */
    DECIMAL,
    VARCHAR;

    static final int WHOLE_DIGITS_MAX = 18;
    static final int PLACES_MAX = 20;

    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9][0-9]{0,17}");
    private static final Pattern FRACTION = Pattern.compile("-?(0|[1-9][0-9]{0,17})\\.[0-9]{1,20}");

    boolean holds(JsonNode value, boolean isOfHash) {
        return switch (this) {
            case BOOLEAN -> value.isBoolean();
            case BIGINT -> isOfHash ? WHOLE.matcher(value.asText()).matches() : value.isInt() || value.isLong();
            case DOUBLE ->
                isOfHash
                        ? isDecimal(value.asText())
                        : value.isFloatingPointNumber() || (value.isNumber() && Math.abs(value.asDouble()) < 0x1p53);
            case DECIMAL -> isOfHash ? isDecimal(value.asText()) : value.isNumber() && fits(value.decimalValue());
            case VARCHAR -> true;
        };
    }

    private static boolean isDecimal(String text) {
        return WHOLE.matcher(text).matches() || FRACTION.matcher(text).matches();
    }

    private static boolean fits(BigDecimal number) {
        return number.scale() <= PLACES_MAX && number.precision() - WHOLE_DIGITS_MAX <= number.scale();
    }

    Object convert(JsonNode value) {
        return switch (this) {
            case BOOLEAN -> value.asBoolean();
            case BIGINT -> Long.valueOf(value.asText());
            case DOUBLE -> Double.valueOf(value.asText());
            case DECIMAL ->
                new BigDecimal(value.isNumber() ? value.decimalValue().toPlainString() : value.asText());
            case VARCHAR -> value.isTextual() ? value.asText() : value.toString();
        };
    }
}
