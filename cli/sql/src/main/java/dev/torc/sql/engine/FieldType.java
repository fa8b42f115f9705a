package dev.torc.sql.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * The type of a field in a hash or in a JSON object, the narrowest first. Hashes have only texts. A type holds such a
 * text only if it gives the same text back: {@code 1.10} is no DOUBLE, and {@code 0815} is no number.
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
        String text = isOfHash || value.isNumber() ? value.asText() : "";
        return switch (this) {
            case BOOLEAN -> value.isBoolean();
            case BIGINT -> isOfHash ? WHOLE.matcher(text).matches() : value.isInt() || value.isLong();
            case DOUBLE ->
                isOfHash
                        ? FRACTION.matcher(text).matches()
                                && Double.valueOf(text).toString().equals(text)
                        : value.isFloatingPointNumber() || (value.isNumber() && Math.abs(value.asDouble()) < 0x1p53);
            case DECIMAL ->
                WHOLE.matcher(text).matches() || FRACTION.matcher(text).matches();
            case VARCHAR -> true;
        };
    }

    Object convert(JsonNode value) {
        return switch (this) {
            case BOOLEAN -> value.asBoolean();
            case BIGINT -> Long.valueOf(value.asText());
            case DOUBLE -> Double.valueOf(value.asText());
            case DECIMAL -> new BigDecimal(value.asText());
            case VARCHAR -> value.isTextual() ? value.asText() : value.toString();
        };
    }
}
