package dev.torc.script.value;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.stream.LongStream;

/** Writes numbers like C's {@code printf}, with the same digits. */
public final class NumberText {
    private static final int DEFAULT_PRECISION = 6;

    /** Up to so many digits fit into a long with room to spare. */
    private static final int SHORT_PRECISION = 17;

    /** Numbers from here on have no exponent in the form {@code %g}. */
    private static final double PLAIN_START = 1e-4;

    /** Doubles below this have at least three bits behind the point. */
    private static final double FRACTIONS_END = 1e15;

    private static final int FRACTION_BITS = 52;
    private static final long[] TENS = powers(10, SHORT_PRECISION);
    private static final long[] FIVES = powers(5, SHORT_PRECISION + 3);

    private NumberText() {}

    private static long[] powers(long base, int exponentMax) {
        return LongStream.iterate(1, power -> power * base)
                .limit(exponentMax + 1)
                .toArray();
    }

    /**
     * Writes a number like {@code %.<precision>g}: with at most so many digits, without trailing zeros, and with an
     * exponent if it is large or small.
     */
    public static String general(double number, int precision) {
        double size = Math.abs(number);
        if (precision > 0 && precision <= SHORT_PRECISION && size < (double) TENS[precision]) {
            long whole = (long) number;
            if ((double) whole == number) {
                return whole == 0 && 1 / number < 0 ? "-0" : Long.toString(whole);
            }
            // A number that rounds up to the next power of ten may need an exponent.
            if (size >= PLAIN_START && size < Math.min(FRACTIONS_END, (double) (TENS[precision] - 1))) {
                return fraction(number, precision);
            }
        }
        return format(number, 'g', precision, false);
    }

    /**
     * Writes a number of an everyday size with exact arithmetic in 128 bits. The double is m × 2^e, so its digits are m
     * × 5^decimals × 2^(e + decimals), rounded half to even.
     */
    private static String fraction(double number, int precision) {
        int decimals = precision - digitsBeforePoint(Math.abs(number));
        long mantissa = Double.doubleToRawLongBits(number) & (1L << FRACTION_BITS) - 1 | 1L << FRACTION_BITS;
        int shift = FRACTION_BITS - Math.getExponent(number) - decimals; // 1 to 62
        long low = mantissa * FIVES[decimals];
        long digits = Math.multiplyHigh(mantissa, FIVES[decimals]) << Long.SIZE - shift | low >>> shift;
        long rest = low & (1L << shift) - 1;
        if (rest + (digits & 1) > 1L << shift - 1) {
            digits++;
        }
        while (decimals > 0 && digits % 10 == 0) {
            digits /= 10;
            decimals--;
        }
        return BigDecimal.valueOf(number < 0 ? -digits : digits, decimals).toPlainString();
    }

    /** Returns how many digits stand before the point, or minus the number of zeros that follow it. */
    private static int digitsBeforePoint(double size) {
        if (size < 1) { // each of these doubles is the first one above its power of ten
            return size >= 0.1 ? 0 : size >= 0.01 ? -1 : size >= 0.001 ? -2 : -3;
        }
        int digits = 1;
        while ((long) size >= TENS[digits]) {
            digits++;
        }
        return digits;
    }

    /**
     * A number without padding.
     *
     * @param conversion one of {@code e}, {@code f}, {@code g} and {@code E}, {@code G}
     * @param precision negative for C's default
     * @param alternate whether there is always a point, and {@code g} keeps zeros at the end: the flag {@code #}
     */
    public static String format(double number, char conversion, int precision, boolean alternate) {
        if (conversion < 'a') {
            return format(number, (char) (conversion + 32), precision, alternate)
                    .toUpperCase(Locale.ROOT);
        }
        // Compares the bits, because -0 and -NaN have a sign, too.
        String sign = Double.doubleToRawLongBits(number) < 0 ? "-" : "";
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            return sign + (Double.isNaN(number) ? "nan" : "inf");
        }
        double size = Math.abs(number);
        int digits = precision < 0 ? DEFAULT_PRECISION : precision;
        return sign
                + switch (conversion) {
                    case 'f' -> fixed(size, digits, alternate);
                    case 'e' -> scientific(round(size, digits + 1), digits, alternate);
                    default -> general(size, Math.max(1, digits), alternate);
                };
    }

    private static String fixed(double size, int digits, boolean alternate) {
        String text =
                new BigDecimal(size).setScale(digits, RoundingMode.HALF_EVEN).toPlainString();
        return alternate && digits == 0 ? text + "." : text;
    }

    /** @param rounded the number, rounded to at most {@code decimals + 1} digits */
    private static String scientific(BigDecimal rounded, int decimals, boolean alternate) {
        String digits = digits(rounded, decimals + 1);
        int exponent = rounded.signum() == 0 ? 0 : exponent(rounded);
        StringBuilder text = new StringBuilder(decimals + 8).append(digits.charAt(0));
        if (decimals > 0 || alternate) {
            text.append('.').append(digits, 1, decimals + 1);
        }
        text.append('e').append(exponent < 0 ? '-' : '+');
        int distance = Math.abs(exponent);
        return text.append(distance < 10 ? "0" : "").append(distance).toString();
    }

    private static String general(double size, int precision, boolean alternate) {
        BigDecimal rounded = round(size, precision);
        int exponent = rounded.signum() == 0 ? 0 : exponent(rounded);
        int kept = alternate ? precision : Math.max(1, rounded.signum() == 0 ? 1 : significant(rounded));
        if (exponent < -4 || exponent >= precision) {
            return scientific(rounded, kept - 1, alternate);
        }
        int decimals = Math.max(0, kept - 1 - exponent);
        String text = rounded.setScale(decimals, RoundingMode.UNNECESSARY).toPlainString();
        return alternate && decimals == 0 ? text + "." : text;
    }

    private static int exponent(BigDecimal number) {
        return number.precision() - 1 - number.scale();
    }

    private static int significant(BigDecimal number) {
        return number.stripTrailingZeros().precision();
    }

    private static String digits(BigDecimal number, int count) {
        String digits = number.unscaledValue().toString();
        return digits.length() >= count ? digits.substring(0, count) : digits + "0".repeat(count - digits.length());
    }

    /** Rounds the exact value of a number to a number of digits. */
    private static BigDecimal round(double size, int precision) {
        if (precision <= 15 && size != 0) {
            // The shortest text that means this number rounds the same way as the number itself, unless it lies right
            // between two results.
            BigDecimal shortest = new BigDecimal(Double.toString(size)).stripTrailingZeros();
            int excess = shortest.precision() - precision;
            if (excess <= 0) {
                return shortest;
            }
            if (excess > 1 || shortest.unscaledValue().longValue() % 5 != 0) {
                return shortest.round(new MathContext(precision, RoundingMode.HALF_EVEN));
            }
        }
        return new BigDecimal(size).round(new MathContext(precision, RoundingMode.HALF_EVEN));
    }
}
