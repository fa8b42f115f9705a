package dev.torc.settings;

import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Numbers in settings as C's {@code strtoll} and Redis's {@code memtoull} read them: laxer than a command's. */
final class CText {
    /** Redis copies a memory value's digits into a buffer of 128. */
    private static final Pattern MEMORY = Pattern.compile("(\\d{0,127})(\\D*)");

    private CText() {}

    /**
     * Returns the whole text as an integer. Blanks before it, a plus and leading zeros are allowed; the empty text is
     * 0.
     *
     * @param saturating whether a number out of range becomes the nearest one in range; otherwise it is refused
     * @return null when the text is no number
     */
    static @Nullable Long integer(String text, int radix, boolean saturating) {
        if (!text.matches("\\s*[+-]?[0-" + (radix - 1) + "]+")) {
            return text.isEmpty() ? 0L : null;
        }
        try {
            return Long.parseLong(text.strip(), radix);
        } catch (NumberFormatException outOfRange) {
            return !saturating ? null : text.contains("-") ? Long.MIN_VALUE : Long.MAX_VALUE;
        }
    }

    /**
     * Returns bytes, unsigned: digits, then {@code b}, {@code k} (1000), {@code kb} (1024), {@code m}, {@code mb},
     * {@code g} or {@code gb} in any case. As in Redis, no digits are 0, more digits than fit are 2⁶⁴ - 1, and the
     * product wraps.
     *
     * @return null when the text is no memory value
     */
    static @Nullable Long memory(String text) {
        Matcher parts = MEMORY.matcher(text);
        long unit = parts.matches() ? unit(parts.group(2)) : 0;
        if (unit == 0) {
            return null;
        }
        BigInteger count = new BigInteger("0" + parts.group(1));
        return (count.bitLength() > Long.SIZE ? -1 : count.longValue()) * unit;
    }

    private static long unit(String suffix) {
        return switch (ConfigText.lowerCase(suffix)) {
            case "", "b" -> 1;
            case "k" -> 1000;
            case "kb" -> 1L << 10;
            case "m" -> 1000 * 1000;
            case "mb" -> 1L << 20;
            case "g" -> 1000L * 1000 * 1000;
            case "gb" -> 1L << 30;
            default -> 0;
        };
    }

    /** Returns bytes as CONFIG REWRITE writes them: in the largest unit that divides them. */
    static String memoryText(long bytes) {
        for (int shift = 30; shift > 0 && bytes != 0; shift -= 10) {
            if (bytes % (1L << shift) == 0) {
                return (bytes >>> shift) + (shift == 30 ? "gb" : shift == 20 ? "mb" : "kb");
            }
        }
        return Long.toUnsignedString(bytes);
    }
}
