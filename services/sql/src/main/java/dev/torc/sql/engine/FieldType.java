package dev.torc.sql.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;

/**
 * The type of a field in a hash or in a JSON object, the narrowest first. Hashes have only texts, so their numbers are
 * recognized by their digits. {@code 0815} is no number, and no DOUBLE holds a whole number that it would round.
 */
enum FieldType {
    BOOLEAN,
    BIGINT,
    DOUBLE,
    VARCHAR;

    static final int WHOLE_DIGITS_MAX = 18;
    static final int PLACES_MAX = 20;

    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9][0-9]{0,17}");
    private static final Pattern FRACTION = Pattern.compile("-?(0|[1-9][0-9]{0,14})\\.[0-9]{1,20}");

    boolean holds(JsonNode value, boolean isOfHash) {
        return switch (this) {
            case BOOLEAN -> value.isBoolean();
            case BIGINT -> isOfHash ? WHOLE.matcher(value.asText()).matches() : value.isInt() || value.isLong();
            case DOUBLE ->
                (isOfHash ? FRACTION.matcher(value.asText()).matches() : value.isFloatingPointNumber())
                        || (BIGINT.holds(value, isOfHash) && Math.abs(value.asDouble()) < 0x1p53);
            case VARCHAR -> true;
        };
    }

    Object convert(JsonNode value) {
        return switch (this) {
            case BOOLEAN -> value.asBoolean();
            case BIGINT -> Long.valueOf(value.asText());
            case DOUBLE -> Double.valueOf(value.asText());
            case VARCHAR -> {
                boolean isShort =
                        value.isBigDecimal() && Math.abs(value.decimalValue().scale()) <= PLACES_MAX;
                yield isShort
                        ? value.decimalValue().toPlainString()
                        : value.isTextual() ? value.asText() : value.toString();
            }
        };
    }
}
