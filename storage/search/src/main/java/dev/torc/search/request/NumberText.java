package dev.torc.search.request;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Writes numbers as Redis's search does. */
final class NumberText {
    private static final int BRIEF_DIGITS = 12;

    /** C's {@code %g} writes smaller numbers with an exponent. */
    private static final int PLAIN_EXPONENT_MIN = -4;

    private static final double[] POWERS_OF_TEN = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    private NumberText() {}

    /** Returns all digits of an integer, and twelve significant digits of any other number. */
    static String brief(double number) {
        if (number == Math.rint(number) && Math.abs(number) < 0x1p63) {
            return Long.toString((long) number);
        }
        // Each distance comes here, so most numbers are rounded without BigDecimal. Those close to a tie need it.
        for (int scale = 0; scale < POWERS_OF_TEN.length; scale++) {
            double scaled = Math.abs(number) * POWERS_OF_TEN[scale];
            if (scaled >= POWERS_OF_TEN[BRIEF_DIGITS - 1]) {
                double rounded = Math.rint(scaled);
                if (rounded < POWERS_OF_TEN[BRIEF_DIGITS] && Math.abs(scaled - rounded) < 0.499) {
                    return plain(BigDecimal.valueOf((long) Math.copySign(rounded, number), scale));
                }
                break;
            }
        }
        return significant(number, BRIEF_DIGITS);
    }

    /** Returns what C's {@code %g} gives with a precision. */
    static String significant(double number, int digits) {
        if (!Double.isFinite(number)) {
            return Double.isNaN(number) ? "nan" : number > 0 ? "inf" : "-inf";
        }
        BigDecimal rounded = new BigDecimal(number).round(new MathContext(digits, RoundingMode.HALF_EVEN));
        int exponent = rounded.precision() - rounded.scale() - 1;
        if (exponent >= PLAIN_EXPONENT_MIN && exponent < digits) {
            return plain(rounded);
        }
        return plain(rounded.movePointLeft(exponent))
                + (exponent < 0 ? "e-" : "e+")
                + (Math.abs(exponent) < 10 ? "0" : "")
                + Math.abs(exponent);
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
