package dev.torc.protocol.text;

import dev.torc.memory.Memory;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes numbers as Redis does, in memory outside the Java heap. The methods for integers allocate nothing.
 *
 * <p>Integers follow {@code string2ll}: an optional {@code -}, then digits without leading zeros, within 64 bits; no
 * plus, no spaces, no "-0". Numbers with a fraction follow {@code strtod}: hexadecimal, {@code inf} and {@code 5.} are
 * read, leading spaces and {@code nan} are not. INCRBYFLOAT counts in {@link LongDouble}s.
 */
public final class Numbers {
    /**
     * Result of {@link #parseLong} for text that is no integer. It is also the value of one valid integer, see there.
     */
    public static final long INVALID = Long.MIN_VALUE;

    /** Longest text of an integer in bytes: a minus and 19 digits. */
    public static final int MAX_LONG_LENGTH = 20;

    /** Longest text that {@link #putDouble} writes, in bytes: a minus, 17 digits and 7 zeros. */
    public static final int MAX_DOUBLE_LENGTH = 25;

    /** Limit up to which every integer has an exact double. */
    private static final long EXACT_DOUBLE = 1L << 53;

    /** Limit up to which a double that is an integer is written in full. */
    private static final double WHOLE_MAX = 0x1p62;

    private static final long[] POWERS_OF_TEN = powersOfTen();
    private static final double[] EXACT_POWERS_OF_TEN = {
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19,
        1e20, 1e21, 1e22
    };
    private static final byte[] DIGIT_PAIRS = digitPairs();

    private Numbers() {}

    /**
     * Reads an integer. {@link #INVALID} means that the text is no integer, or that it is the text of
     * {@link Long#MIN_VALUE}. To tell the two apart, callers check {@code v == INVALID && !isLong(address, length)}.
     * All other input is read only once.
     */
    public static long parseLong(long address, int length) {
        if (length <= 0 || length > MAX_LONG_LENGTH) {
            return INVALID;
        }
        int first = Memory.getByte(address);
        boolean negative = first == '-';
        int i = 0;
        if (negative) {
            if (length == 1) {
                return INVALID;
            }
            first = Memory.getByte(address + ++i);
        }
        int digit = first - '0';
        if (digit <= 0 || digit > 9) {
            return digit == 0 && length == 1 ? 0 : INVALID;
        }
        long value = -digit; // counted as a negative number, since 64 bits hold one more of those
        while (++i < length) {
            digit = Memory.getByte(address + i) - '0';
            if (digit < 0 || digit > 9 || value < Long.MIN_VALUE / 10) {
                return INVALID;
            }
            value *= 10;
            if (value < Long.MIN_VALUE + digit) {
                return INVALID;
            }
            value -= digit;
        }
        return negative ? value : -value; // 2^63 without a sign stays INVALID, as it must
    }

    /** Whether {@link #parseLong} reads this text as an integer. */
    public static boolean isLong(long address, int length) {
        return parseLong(address, length) != INVALID || isMinimum(address, length);
    }

    /** Reads an integer from a string, or returns null if it holds none. For settings and other rare text. */
    public static @Nullable Long parseLong(String text) {
        try {
            Long value = Long.valueOf(text);
            return value.toString().equals(text) ? value : null; // Redis reads only the form that it writes
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static boolean isMinimum(long address, int length) {
        String text = "-9223372036854775808";
        if (length != text.length()) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (Memory.getByte(address + i) != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether the text is a SCAN cursor: digits, at most 2⁶⁴ - 1. Blanks, a sign and zeros may stand before them, and
     * the empty text counts as 0.
     */
    public static boolean isCursor(long address, int length) {
        int i = cursorStart(address, length);
        if (i == length) {
            return length == 0;
        }
        long value = 0;
        for (; i < length; i++) {
            int digit = Memory.getByte(address + i) - '0';
            if (digit < 0 || digit > 9 || Long.compareUnsigned(value, Long.divideUnsigned(-1L - digit, 10)) > 0) {
                return false;
            }
            value = value * 10 + digit;
        }
        return true;
    }

    /** Returns the unsigned cursor in text that {@link #isCursor} accepted. A minus takes the complement, as in C. */
    public static long parseCursor(long address, int length) {
        int i = cursorStart(address, length);
        boolean negative = i > 0 && Memory.getByte(address + i - 1) == '-';
        long value = 0;
        for (; i < length; i++) {
            value = value * 10 + (Memory.getByte(address + i) - '0');
        }
        return negative ? -value : value;
    }

    /** Returns where a cursor's digits begin. */
    private static int cursorStart(long address, int length) {
        int i = 0;
        while (i < length && " \t\n\013\f\r".indexOf(Memory.getByte(address + i)) >= 0) {
            i++;
        }
        return i + signLength(address + i, length - i);
    }

    private static int signLength(long address, int length) {
        if (length == 0) {
            return 0;
        }
        byte first = Memory.getByte(address);
        return first == '-' || first == '+' ? 1 : 0;
    }

    /** Returns the length of an integer's text in bytes, the minus included. */
    public static int length(long value) {
        if (value >= 0) {
            return digits(value);
        }
        return value == Long.MIN_VALUE ? MAX_LONG_LENGTH : 1 + digits(-value);
    }

    private static int digits(long value) {
        // 1233 / 4096 approximates log10(2)
        int guess = ((Long.SIZE - Long.numberOfLeadingZeros(value | 1)) * 1233) >>> 12;
        return guess + (value >= POWERS_OF_TEN[guess] || value == 0 ? 1 : 0);
    }

    /** Writes an integer's text and returns its length, at most {@link #MAX_LONG_LENGTH} bytes. */
    public static int putLong(long address, long value) {
        int length = length(value);
        long end = address + length;
        long rest = value;
        if (value < 0) {
            Memory.putByte(address, '-');
            if (value == Long.MIN_VALUE) {
                Memory.putByte(--end, '8');
                rest = value / 10;
            }
            rest = -rest;
        }
        while (rest >= 100) {
            long quotient = rest / 100;
            end = putPair(end, (int) (rest - quotient * 100));
            rest = quotient;
        }
        if (rest >= 10) {
            putPair(end, (int) rest);
        } else {
            Memory.putByte(end - 1, '0' + (int) rest);
        }
        return length;
    }

    private static long putPair(long end, int pair) {
        Memory.putByte(end - 2, DIGIT_PAIRS[2 * pair]);
        Memory.putByte(end - 1, DIGIT_PAIRS[2 * pair + 1]);
        return end - 2;
    }

    /**
     * Reads a double, infinities included. Returns NaN for invalid text: Redis refuses {@code nan} itself, and finite
     * text that overflows or rounds to zero. Allocates unless the text is a plain decimal of few digits.
     */
    public static double parseDouble(long address, int length) {
        double simple = parseSimpleDouble(address, length);
        if (!Double.isNaN(simple) || length > FloatText.MAX_LENGTH) {
            return simple;
        }
        return parseDouble(Memory.toLatin1(address, length));
    }

    /** Reads a number from a string. For settings and other rare text. */
    public static double parseDouble(String text) {
        FloatText number = FloatText.parse(text);
        if (number == null) {
            return Double.NaN;
        }
        if (number.infinite()) {
            return number.negative() ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        double value = number.binary()
                ? Double.parseDouble(
                        (number.negative() ? "-0x" : "0x") + number.digits().toString(16) + "p" + number.exponent())
                : Double.parseDouble(text);
        boolean outOfRange =
                Double.isInfinite(value) || (value == 0 && number.digits().signum() != 0);
        return outOfRange ? Double.NaN : value;
    }

    /**
     * Reads numbers of up to about 15 digits by one exact division (Clinger's fast path). Returns NaN for all others.
     */
    private static double parseSimpleDouble(long address, int length) {
        if (length > MAX_LONG_LENGTH) {
            return Double.NaN;
        }
        int i = signLength(address, length);
        boolean negative = i == 1 && Memory.getByte(address) == '-';
        long digits = 0;
        int count = 0;
        int fraction = -1;
        for (; i < length; i++) {
            int c = Memory.getByte(address + i);
            if (c == '.' && fraction < 0) {
                fraction = 0;
                continue;
            }
            if (c < '0' || c > '9' || digits > EXACT_DOUBLE / 10 - 1) {
                return Double.NaN;
            }
            digits = digits * 10 + (c - '0');
            count++;
            if (fraction >= 0) {
                fraction++;
            }
        }
        if (count == 0) {
            return Double.NaN;
        }
        double value = fraction > 0 ? digits / EXACT_POWERS_OF_TEN[fraction] : digits;
        return negative ? -value : value;
    }

    /**
     * Writes a double as Redis's replies do, with the few digits that it needs, or as {@code inf}, {@code -inf} or
     * {@code nan}. Returns the length, at most {@link #MAX_DOUBLE_LENGTH} bytes. Allocates nothing.
     */
    public static int putDouble(long address, double value) {
        return value != 0 && value == (long) value && Math.abs(value) <= WHOLE_MAX
                ? putLong(address, (long) value)
                : putShortDouble(address, value);
    }

    /** Writes a double like {@link #putDouble}, but integers too may get an exponent. Redis's digests use this form. */
    public static int putShortDouble(long address, double value) {
        long at = address;
        if (Double.compare(value, 0) < 0) {
            Memory.putByte(at++, '-');
        }
        if (value != 0 && Double.isFinite(value)) {
            return (int) (ShortDouble.put(at, Math.abs(value)) - address);
        }
        String word = value == 0 ? "0" : Double.isNaN(value) ? "nan" : "inf";
        at += Memory.putLatin1(at, word);
        return (int) (at - address);
    }

    private static long[] powersOfTen() {
        long[] powers = new long[20];
        powers[0] = 1;
        for (int i = 1; i < 19; i++) {
            powers[i] = powers[i - 1] * 10;
        }
        powers[19] = Long.MAX_VALUE;
        return powers;
    }

    private static byte[] digitPairs() {
        byte[] pairs = new byte[200];
        for (int i = 0; i < 100; i++) {
            pairs[2 * i] = (byte) ('0' + i / 10);
            pairs[2 * i + 1] = (byte) ('0' + i % 10);
        }
        return pairs;
    }
}
