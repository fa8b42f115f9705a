package dev.torc.snapshot.rdb;

import dev.torc.memory.Memory;

/** Parses the scores that RDB files hold as text. */
final class ScoreText {
    private static final int LENGTH_MAX = 40;

    /** So many digits fit into a long, and so great a power of ten is exact as a double. */
    private static final int DIGITS_MAX = 18;

    /** A margin far above the relative error of a quotient's correction. */
    private static final double DOUBT = 0x1p-40;

    private ScoreText() {}

    /** Returns the double that is nearest to a text, or NaN if it is not a number. */
    static double parse(long address, int length) {
        if (length == 0 || length > LENGTH_MAX) {
            return Double.NaN;
        }
        double plain = plainDecimal(address, length);
        return Double.isNaN(plain) ? any(Memory.toLatin1(address, length)) : plain;
    }

    /** Parses a sign and a few digits with at most one point. Returns NaN for other texts, and if it is not sure. */
    private static double plainDecimal(long address, int length) {
        boolean isNegative = Memory.getByte(address) == '-';
        long number = 0;
        double divisor = 1;
        int digits = 0;
        boolean isFraction = false;
        for (int i = isNegative ? 1 : 0; i < length; i++) {
            int digit = Memory.getByte(address + i) - '0';
            if (digit == '.' - '0' && !isFraction) {
                isFraction = true;
            } else if (digit < 0 || digit > 9 || ++digits > DIGITS_MAX) {
                return Double.NaN;
            } else {
                number = 10 * number + digit;
                divisor *= isFraction ? 10 : 1;
            }
        }
        double result = digits == 0 ? Double.NaN : quotient(number, divisor);
        return isNegative ? -result : result;
    }

    /**
     * Divides a number that may be too long for a double. The exact remainder of a first quotient gives a correction.
     * Returns NaN if the result lies so near the middle of two doubles that the correction's own error might decide.
     */
    private static double quotient(long number, double divisor) {
        double rounded = (double) number;
        double first = rounded / divisor;
        double correction = (Math.fma(-first, divisor, rounded) + (double) (number - (long) rounded)) / divisor;
        double result = first + correction * (1 - DOUBT);
        return result == first + correction * (1 + DOUBT) ? result : Double.NaN;
    }

    private static double any(String text) {
        return switch (text) {
            case "inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            default -> {
                try {
                    yield Double.parseDouble(text);
                } catch (NumberFormatException e) {
                    yield Double.NaN;
                }
            }
        };
    }
}
