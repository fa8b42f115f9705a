package dev.torc.follow.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Set;

/** Whether a cached field says the same as a column. Another spelling of a value is no difference. */
enum Agreement {
    SAME,
    DIFFERENT,
    UNKNOWN;

    private static final int NUMBER_LENGTH_MAX = 1_000;

    /** What programs write for NULL where they have no null. */
    private static final Set<String> DEFAULTS = Set.of("", "0", "0.0", "false", "null", "nil", "none", "[]", "{}");

    private static final Set<String> TRUE = Set.of("true", "t", "1");
    private static final Set<String> FALSE = Set.of("false", "f", "0");

    static Agreement of(Cell cell, JsonNode field) {
        String stored = cell.text();
        String cached = CachedJson.text(field);
        if (stored == null) {
            return field.isNull() ? SAME : differentIf(!DEFAULTS.contains(cached.toLowerCase(Locale.ROOT)));
        }
        if (cell.kind() == Cell.Kind.JSON) {
            return ofJson(stored, field);
        }
        if (field.isNull() || field.isContainerNode()) {
            return differentIf(field.isNull());
        }
        try {
            return stored.equals(cached) ? SAME : ofOtherText(cell.kind(), stored, cached, field.isTextual());
        } catch (NumberFormatException | DateTimeException _) {
            return UNKNOWN;
        }
    }

    private static Agreement ofOtherText(Cell.Kind kind, String stored, String cached, boolean isText) {
        return switch (kind) {
            case TEXT -> isText ? DIFFERENT : differentIf(!isSameNumber(stored, cached));
            case PADDED -> sameIf(stored.stripTrailing().equals(cached.stripTrailing()));
            case WORD ->
                cached.matches("[0-9]{1,9}") ? UNKNOWN : sameIf(word(stored).equals(word(cached))); // an ordinal
            case DECIMAL -> ofDecimals(number(stored), number(cached));
            case FLOAT -> sameIf(number(stored).floatValue() == number(cached).floatValue());
            case DOUBLE -> sameIf(number(stored).doubleValue() == number(cached).doubleValue());
            case BOOLEAN -> ofBooleans(Boolean.parseBoolean(stored), cached.toLowerCase(Locale.ROOT));
            case DATE -> sameIf(LocalDate.parse(stored).equals(LocalDate.parse(cached)));
            case LOCAL_TIME -> ofTimes(localTime(stored), localTime(cached));
            case INSTANT -> ofTimes(instant(stored), instant(cached));
            case JSON, OTHER -> UNKNOWN;
        };
    }

    private static Agreement sameIf(boolean isSame) {
        return isSame ? SAME : DIFFERENT;
    }

    private static Agreement differentIf(boolean isSure) {
        return isSure ? DIFFERENT : UNKNOWN;
    }

    private static String word(String text) {
        return text.replaceAll("[-_ ]", "").toLowerCase(Locale.ROOT);
    }

    private static BigDecimal number(String text) {
        if (text.length() > NUMBER_LENGTH_MAX) {
            throw new NumberFormatException();
        }
        return new BigDecimal(text);
    }

    private static boolean isSameNumber(String stored, String cached) {
        try {
            return number(stored).compareTo(number(cached)) == 0;
        } catch (NumberFormatException _) {
            return false;
        }
    }

    /** A program may have read the number into a double. */
    private static Agreement ofDecimals(BigDecimal stored, BigDecimal cached) {
        return stored.compareTo(cached) == 0 ? SAME : differentIf(stored.doubleValue() != cached.doubleValue());
    }

    private static Agreement ofBooleans(boolean stored, String cached) {
        return TRUE.contains(cached) || FALSE.contains(cached) ? sameIf(stored == TRUE.contains(cached)) : UNKNOWN;
    }

    private static Instant localTime(String text) {
        return LocalDateTime.parse(text.replace(' ', 'T')).toInstant(ZoneOffset.UTC);
    }

    private static Instant instant(String text) {
        return ZonedDateTime.parse(text.replace(' ', 'T').replaceFirst("(:.*[+-][0-9]{2})$", "$1:00"))
                .toInstant();
    }

    /** Many programs keep only milliseconds, and some only seconds. */
    private static Agreement ofTimes(Instant stored, Instant cached) {
        Duration apart = Duration.between(stored, cached).abs();
        if (apart.compareTo(Duration.ofMillis(1)) < 0) {
            return SAME;
        }
        return differentIf(apart.toSeconds() > 0 || hasFraction(cached) && hasFraction(stored));
    }

    private static boolean hasFraction(Instant time) {
        return time.get(ChronoField.NANO_OF_SECOND) != 0;
    }

    private static Agreement ofJson(String stored, JsonNode field) {
        JsonNode wanted = CachedJson.parse(stored);
        if (wanted.isMissingNode()) {
            return UNKNOWN;
        }
        JsonNode inner = field.isTextual() ? CachedJson.parse(field.asText()) : field;
        if (wanted.equals(Agreement::compareScalars, field) || wanted.equals(Agreement::compareScalars, inner)) {
            return SAME;
        }
        return differentIf(!CachedJson.hasClassNames(field));
    }

    private static int compareScalars(JsonNode one, JsonNode other) {
        if (one.isNumber() && other.isNumber()) {
            return one.decimalValue().compareTo(other.decimalValue());
        }
        return one.equals(other) ? 0 : 1;
    }
}
