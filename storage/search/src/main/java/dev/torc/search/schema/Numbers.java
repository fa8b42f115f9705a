package dev.torc.search.schema;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the numbers in arguments, queries and hashes. */
public final class Numbers {
    private static final int LENGTH_MAX = 512;
    private static final Pattern DECIMAL = Pattern.compile("[+-]?+(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][+-]?+\\d++)?+");
    private static final Pattern INFINITY = Pattern.compile("[+-]?inf(?:inity)?", Pattern.CASE_INSENSITIVE);

    private Numbers() {}

    /** Returns a decimal number or an infinity, or NaN if the text is neither. A zero has no sign. */
    public static double parse(String text) {
        if (text.length() > LENGTH_MAX) {
            return Double.NaN;
        } else if (DECIMAL.matcher(text).matches()) {
            return Double.parseDouble(text) + 0.0;
        } else if (INFINITY.matcher(text).matches()) {
            return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        return Double.NaN;
    }

    /** Returns an integer, or null if the text is none that fits into 64 bits. */
    public static @Nullable Long parseInteger(String text) {
        try {
            return text.length() > LENGTH_MAX ? null : Long.valueOf(text);
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
