package dev.torc.values.json;

import java.math.BigInteger;

/** Turns decimal digits into the nearest double, without allocating. */
final class Reals {
    /** The powers of ten that a double holds exactly. */
    private static final double[] EXACT = {
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19,
        1e20, 1e21, 1e22
    };

    private Reals() {}

    static double powerOfTen(int exponent) {
        return EXACT[exponent];
    }

    /**
     * Returns the double nearest to {@code digits * 10^exponent}, or NaN in the rare case that it takes more than 64
     * bits to tell. This is the first step of Lemire's "Number Parsing at a Gigabyte per Second" (2021).
     *
     * @param digits unsigned
     */
    static double nearest(long digits, int exponent) {
        if (digits == 0) {
            return 0;
        } else if (digits >>> Double.PRECISION == 0 && Math.abs(exponent) < EXACT.length) {
            return exponent < 0 ? digits / EXACT[-exponent] : digits * EXACT[exponent];
        } else if (Math.abs(exponent) > Powers.EXPONENT_MAX) {
            return Double.NaN;
        }
        int zeros = Long.numberOfLeadingZeros(digits);
        int power = exponent + Powers.EXPONENT_MAX;
        // The true product is less than 2 above this one.
        long product = Math.unsignedMultiplyHigh(digits << zeros, Powers.BITS[power]);
        int dropped = Long.SIZE - Long.numberOfLeadingZeros(product) - Double.PRECISION;
        long rest = product & (1L << dropped) - 1;
        long half = 1L << dropped - 1;
        if (rest == half || rest == half - 1) {
            return Double.NaN;
        }
        long rounded = (product >>> dropped) + (rest > half ? 1 : 0);
        return Math.scalb((double) rounded, dropped + Long.SIZE - zeros + Powers.SHIFTS[power]);
    }

    /** Each power of ten as {@code BITS * 2^SHIFTS}, rounded down to 64 bits. */
    private static final class Powers {
        static final int EXPONENT_MAX = 80;
        static final long[] BITS = new long[2 * EXPONENT_MAX + 1];
        static final int[] SHIFTS = new int[BITS.length];

        static {
            int fraction = 4 * EXPONENT_MAX + Long.SIZE;
            BigInteger one = BigInteger.ONE.shiftLeft(fraction);
            for (int i = 0; i < BITS.length; i++) {
                BigInteger ten = BigInteger.TEN.pow(Math.abs(i - EXPONENT_MAX));
                BigInteger power = i < EXPONENT_MAX ? one.divide(ten) : one.multiply(ten);
                int excess = power.bitLength() - Long.SIZE;
                BITS[i] = power.shiftRight(excess).longValue();
                SHIFTS[i] = excess - fraction;
            }
        }
    }
}
