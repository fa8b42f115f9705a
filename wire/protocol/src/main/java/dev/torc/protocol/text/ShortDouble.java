package dev.torc.protocol.text;

import dev.torc.memory.Memory;
import java.math.BigInteger;

/**
 * Writes a double with few digits that read back as the same double. It allocates nothing.
 *
 * <p>The digits are those of Grisu2 (Loitsch: <i>Printing Floating-Point Numbers Quickly and Accurately with
 * Integers</i>, 2010), as in Redis. For about one number in a thousand they differ from Java's, which are the fewest.
 */
final class ShortDouble {
    /** The table has every eighth power of ten from this exponent on. */
    private static final int FIRST_POWER = -348;

    private static final int POWER_STEP = 8;
    private static final int POWERS = 87;
    private static final double LOG10_OF_2 = 0.30102999566398114;

    /** The highest 64 bits of each power, rounded, and the binary exponent that belongs to them. */
    private static final long[] SIGNIFICANDS = new long[POWERS];

    private static final int[] EXPONENTS = new int[POWERS];

    /** A scaled number has at least so many of its 64 bits behind the point, and at most {@link #FRACTION_MAX}. */
    private static final int FRACTION_MIN = 32;

    private static final int FRACTION_MAX = 60;
    private static final long HIDDEN_BIT = 1L << 52;

    /** Most zeros at the end of a number without an exponent. */
    private static final int ZEROS_MAX = 7;

    /** Most digits behind the point of a number without an exponent, unless it lies between 0.001 and 10,000. */
    private static final int DECIMALS_MAX = 6;

    static {
        int scale = 1300; // gives the smallest power more than 64 bits
        for (int i = 0; i < POWERS; i++) {
            int exponent = FIRST_POWER + i * POWER_STEP;
            BigInteger ten = BigInteger.TEN.pow(Math.abs(exponent));
            BigInteger power = exponent < 0 ? BigInteger.ONE.shiftLeft(scale).divide(ten) : ten.shiftLeft(scale);
            int dropped = power.bitLength() - Long.SIZE;
            SIGNIFICANDS[i] = power.shiftRight(dropped).longValue() + (power.testBit(dropped - 1) ? 1 : 0);
            EXPONENTS[i] = dropped - scale;
        }
    }

    private ShortDouble() {}

    /** Writes a finite number above 0, and returns the address behind it. */
    static long put(long to, double value) {
        long bits = Double.doubleToRawLongBits(value);
        int biased = (int) (bits >>> 52);
        long significand = bits & HIDDEN_BIT - 1 | (biased == 0 ? 0 : HIDDEN_BIT);
        // The value and the midpoints to its two neighbours, all with this exponent.
        int shift = Long.numberOfLeadingZeros(significand);
        int exponent = Math.max(biased, 1) - 1075 - shift;
        long exact = significand << shift;
        long half = 1L << shift - 1;
        long lower = exact - (significand == HIDDEN_BIT ? half / 2 : half);

        int power = powerFor(exponent);
        long factor = SIGNIFICANDS[power];
        long upper = times(exact + half, factor) - 1;
        return putDigits(
                to,
                upper,
                upper - times(exact, factor),
                upper - times(lower, factor) - 1,
                fractionBits(exponent, power),
                -(FIRST_POWER + power * POWER_STEP));
    }

    private static int powerFor(int exponent) {
        int power = ((int) (-(exponent + POWERS) * LOG10_OF_2) - FIRST_POWER) / POWER_STEP;
        while (fractionBits(exponent, power) > FRACTION_MAX) {
            power++;
        }
        while (fractionBits(exponent, power) < FRACTION_MIN) {
            power--;
        }
        return power;
    }

    private static int fractionBits(int exponent, int power) {
        return -(exponent + EXPONENTS[power] + Long.SIZE);
    }

    /** Returns the upper half of an unsigned product, rounded. */
    private static long times(long a, long b) {
        return Math.unsignedMultiplyHigh(a, b) + (a * b >>> 63);
    }

    /**
     * Takes digits of the upper midpoint until they name a number between both midpoints.
     *
     * @param toValue distance from {@code upper} down to the value
     * @param toLower distance from {@code upper} down to the lower midpoint
     * @param point number of bits behind the point in these three
     * @param exponent the power of ten that undoes their scaling
     */
    private static long putDigits(long to, long upper, long toValue, long toLower, int point, int exponent) {
        long whole = upper >>> point;
        long fractionMask = (1L << point) - 1;
        long fraction = upper & fractionMask;
        long unit = 1_000_000_000;
        for (int place = 9; place >= 0; place--, unit /= 10) {
            long rest = (whole % unit << point) + fraction;
            if (Long.compareUnsigned(rest, toLower) <= 0) {
                return putDecimal(to, whole / unit - surplus(rest, unit << point, toValue, toLower), exponent + place);
            }
        }
        long digits = whole;
        long scale = 1;
        for (int place = -1; ; place--) {
            scale *= 10;
            fraction *= 10;
            digits = digits * 10 + (fraction >>> point);
            fraction &= fractionMask;
            if (Long.compareUnsigned(fraction, toLower * scale) < 0) {
                long nearest = digits - surplus(fraction, 1L << point, toValue * scale, toLower * scale);
                return putDecimal(to, nearest, exponent + place);
            }
        }
    }

    /** Returns how often the last digit can go down by one, which is {@code step}, and come nearer to the value. */
    private static int surplus(long rest, long step, long toValue, long toLower) {
        int steps = 0;
        for (long at = rest;
                isBelow(at, toValue)
                        && !isBelow(toLower - at, step)
                        && (isBelow(at + step, toValue) || isBelow(at + step - toValue, toValue - at));
                at += step) {
            steps++;
        }
        return steps;
    }

    private static boolean isBelow(long a, long b) {
        return Long.compareUnsigned(a, b) < 0;
    }

    /** Writes {@code digits} times ten to the power of {@code exponent}. */
    private static long putDecimal(long to, long digits, int exponent) {
        int count = Numbers.putLong(to, digits);
        int whole = count + exponent;
        if (exponent >= 0 && exponent <= ZEROS_MAX) {
            Memory.fill(to + count, exponent, '0');
            return to + whole;
        }
        if (exponent < 0 && (-exponent <= DECIMALS_MAX || Math.abs(whole - 1) < 4)) {
            int zeros = Math.max(0, 1 - whole);
            Memory.copy(to, to + zeros, count);
            Memory.fill(to, zeros, '0');
            return insertPoint(to, zeros + count, zeros + whole);
        }
        long end = count == 1 ? to + 1 : insertPoint(to, count, 1);
        Memory.putByte(end, 'e');
        Memory.putByte(end + 1, whole > 0 ? '+' : '-');
        return end + 2 + Numbers.putLong(end + 2, Math.abs(whole - 1));
    }

    private static long insertPoint(long digits, int count, int at) {
        Memory.copy(digits + at, digits + at + 1, count - at);
        Memory.putByte(digits + at, '.');
        return digits + count + 1;
    }
}
