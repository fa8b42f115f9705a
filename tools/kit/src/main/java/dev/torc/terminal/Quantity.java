package dev.torc.terminal;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses and formats numbers with units, in any letter case. Counts such as {@code 500k} or {@code 5m} keys use
 * thousands. Sizes such as {@code 4k}, {@code 128gb} or {@code 10tb} use units of 1024 bytes.
 */
public final class Quantity {
    private static final Pattern FORM =
            Pattern.compile("([0-9]{1,15}(?:\\.[0-9]{1,6})?)([kmgt]?)(b|bit)?", Pattern.CASE_INSENSITIVE);
    private static final List<String> UNITS = List.of("", "k", "m", "g", "t", "p");

    private Quantity() {}

    /** Converts an option that is a count. */
    public static final class Count implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            return converted(text, 1_000, "a number such as 500k or 5m");
        }
    }

    /** Converts an option that is a size in bytes. */
    public static final class Bytes implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            return converted(text, 1_024, "a size such as 100, 2kb or 128gb");
        }
    }

    private static double converted(String text, int base, String expected) {
        try {
            return parse(text, base);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException("'" + text + "' (expected: " + expected + ")");
        }
    }

    /**
     * Parses a size in bytes.
     *
     * @throws IllegalArgumentException if the text is not a size
     */
    public static long bytes(String text) {
        return (long) parse(text, 1_024);
    }

    /** Returns a whole number without a unit, or 0 if the text is none from 1 to {@code most}. */
    public static int positive(String text, int most) {
        try {
            int number = Integer.parseInt(text);
            return number >= 1 && number <= most ? number : 0;
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static double parse(String text, int base) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(text);
        }
        return Double.parseDouble(parts.group(1))
                * Math.pow(base, UNITS.indexOf(parts.group(2).toLowerCase(Locale.ROOT)));
    }

    /** Formats a size in bytes for people: {@code 1.5 GB}. */
    public static String written(double bytes) {
        return written(bytes, 1_024, "B");
    }

    /** Formats a number with at least two digits and a unit: {@code 1.5 TB}. */
    public static String written(double number, int base, String unit) {
        double left = number;
        int step = 0;
        while (left >= base && step < UNITS.size() - 1) {
            left /= base;
            step++;
        }
        String prefix = UNITS.get(step).toUpperCase(Locale.ROOT);
        return String.format(Locale.ROOT, left >= 10 || step == 0 ? "%,.0f %s%s" : "%.1f %s%s", left, prefix, unit);
    }
}
