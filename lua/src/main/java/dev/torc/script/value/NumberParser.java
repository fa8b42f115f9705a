package dev.torc.script.value;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads numbers like C's {@code strtod}, including hexadecimal ones, "inf" and "nan". None of the patterns backtracks,
 * so the time is linear.
 */
final class NumberParser {
    private static final Pattern DECIMAL = Pattern.compile("[+-]?+(\\d++\\.?+\\d*+|\\.\\d++)([eE][+-]?+\\d++)?+");
    private static final Pattern HEX =
            Pattern.compile("([+-]?+0[xX](?:[0-9a-fA-F]++\\.?+[0-9a-fA-F]*+|\\.[0-9a-fA-F]++))([pP][+-]?+\\d++)?+");
    private static final Pattern SPECIAL =
            Pattern.compile("([+-]?)(inf|infinity|nan(\\([0-9a-z_]*+\\))?)", Pattern.CASE_INSENSITIVE);

    /** So many digits fit into a long. */
    private static final int DIGITS_MAX = 18;

    /** Whole numbers up to this one are exact as doubles. */
    private static final long EXACT_MAX = 1L << 53;

    private NumberParser() {}

    static @Nullable Double parse(LuaString string) {
        LuaString text = string.upToNul().stripped();
        if (text.length() == 0) {
            return null;
        }
        Double plain = parsePlain(text.bytes());
        return plain != null ? plain : parse(text.toString());
    }

    /**
     * Reads a few digits with a minus and a point, or returns null. Most numbers are like that, and need no general
     * parser: a division of two exact doubles is rounded correctly.
     */
    private static @Nullable Double parsePlain(byte[] bytes) {
        int first = bytes[0] == '-' ? 1 : 0;
        if (first == bytes.length || bytes.length - first > DIGITS_MAX) {
            return null;
        }
        long number = 0;
        long divisor = 0; // until the point has come
        for (int i = first; i < bytes.length; i++) {
            int digit = bytes[i] - '0';
            if (digit >= 0 && digit <= 9) {
                number = 10 * number + digit;
                divisor *= 10;
            } else if (bytes[i] == '.' && divisor == 0 && i > first) {
                divisor = 1;
            } else {
                return null;
            }
        }
        if (divisor > 1 && number > EXACT_MAX) {
            return null;
        }
        double size = divisor > 1 ? (double) number / (double) divisor : (double) number;
        return LuaNumber.of(first > 0 ? -size : size);
    }

    private static @Nullable Double parse(String text) {
        if (DECIMAL.matcher(text).matches()) {
            return LuaNumber.of(Double.parseDouble(text));
        }
        var hex = HEX.matcher(text);
        if (hex.matches()) {
            return LuaNumber.of(Double.parseDouble(hex.group(2) == null ? text + "p0" : text));
        }
        var special = SPECIAL.matcher(text);
        if (!special.matches()) {
            return null;
        }
        double size = text.toLowerCase(Locale.ROOT).contains("nan") ? Double.NaN : Double.POSITIVE_INFINITY;
        return "-".equals(special.group(1)) ? -size : size;
    }
}
