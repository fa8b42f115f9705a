package dev.torc.protocol.text;

import dev.torc.memory.Memory;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * C's {@code long double} on x86, the type in which INCRBYFLOAT counts: 64 bits of significand, exponents to ±16383.
 * Each operation is computed exactly and rounded once, half to even, as the processor does; so results have the digits
 * Redis's have.
 *
 * <p>A finite value is {@code significand × 2^exponent}. A cold type: it allocates.
 */
public final class LongDouble implements Comparable<LongDouble> {
    private static final int PRECISION = 64;
    private static final int MAX_EXPONENT = 16384;

    /** Exponent of the smallest positive value. */
    private static final int MIN_EXPONENT = -16445;

    /** Decimal exponent beyond which any number overflows or rounds to zero. */
    private static final int MAX_DECIMAL_EXPONENT = 4933;

    private static final int MIN_DECIMAL_EXPONENT = -4952;

    /** Redis's replies have 17 digits after the point. */
    private static final long SCALED_ONE = 100_000_000_000_000_000L;

    /** Binary exponent below which a value rounds to zero at 17 digits. */
    private static final int VISIBLE_EXPONENT = -58;

    /** The largest finite number. */
    public static final LongDouble MAX =
            new LongDouble(BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE), 16383 - 63, 0);

    private final BigInteger significand;
    private final int exponent;

    /** Infinity or NaN; 0 for a finite value. */
    private final double special;

    private LongDouble(BigInteger significand, int exponent, double special) {
        this.significand = significand;
        this.exponent = exponent;
        this.special = special;
    }

    public static LongDouble of(long value) {
        return new LongDouble(BigInteger.valueOf(value), 0, 0);
    }

    /**
     * Parses text as Redis's {@code string2ld} does: the whole text must be valid for {@code strtold} and at most 5 KB.
     * Infinities are allowed.
     *
     * @return null when Redis says "value is not a valid float": not a number, NaN, or finite text beyond the type's
     *     range
     */
    public static @Nullable LongDouble parse(long address, int length) {
        return length > FloatText.MAX_LENGTH ? null : parse(Memory.toLatin1(address, length));
    }

    /** Reads a number from a string; null if it is none. */
    public static @Nullable LongDouble parse(String text) {
        FloatText number = FloatText.parse(text);
        if (number == null) {
            return null;
        }
        if (number.infinite()) {
            return infinity(number.negative());
        }
        if (number.digits().signum() == 0) {
            return of(0);
        }
        LongDouble magnitude = number.binary()
                ? rounded(number.digits(), number.exponent(), false)
                : fromDecimal(number.digits(), number.exponent());
        if (!magnitude.isFinite() || magnitude.significand.signum() == 0) {
            return null;
        }
        return number.negative() ? magnitude.negate() : magnitude;
    }

    public boolean isFinite() {
        return special == 0;
    }

    public LongDouble plus(LongDouble other) {
        if (!isFinite() || !other.isFinite()) {
            return new LongDouble(BigInteger.ZERO, 0, special + other.special);
        }
        int scale = Math.min(exponent, other.exponent);
        BigInteger sum =
                significand.shiftLeft(exponent - scale).add(other.significand.shiftLeft(other.exponent - scale));
        return rounded(sum, scale, false);
    }

    /** Compares by value; an infinity is beyond all other numbers. */
    @Override
    public int compareTo(LongDouble other) {
        if (!isFinite() || !other.isFinite()) {
            return Double.compare(special, other.special);
        }
        int scale = Math.min(exponent, other.exponent);
        return significand.shiftLeft(exponent - scale).compareTo(other.significand.shiftLeft(other.exponent - scale));
    }

    public LongDouble times(long factor) {
        return isFinite()
                ? rounded(significand.multiply(BigInteger.valueOf(factor)), exponent, false)
                : new LongDouble(BigInteger.ZERO, 0, special * factor);
    }

    /**
     * Returns the least integer that is not below this number, or {@link Long#MIN_VALUE} if it exceeds a long, as
     * processors convert it.
     */
    public long ceiling() {
        if (!isFinite() || significand.bitLength() + exponent > Long.SIZE) {
            return Long.MIN_VALUE;
        }
        BigInteger up = exponent >= 0
                ? significand.shiftLeft(exponent)
                : significand.negate().shiftRight(-exponent).negate();
        return up.bitLength() < Long.SIZE ? up.longValue() : Long.MIN_VALUE;
    }

    /** Returns the number as Redis prints it: {@code %.17Lf} without trailing zeros. */
    @Override
    public String toString() {
        if (!isFinite()) {
            return Double.isNaN(special) ? "nan" : special > 0 ? "inf" : "-inf";
        }
        if (significand.signum() == 0 || significand.bitLength() + exponent < VISIBLE_EXPONENT) {
            return "0";
        }
        if (exponent >= 0) {
            return significand.shiftLeft(exponent).toString();
        }
        BigInteger magnitude = significand.abs();
        BigInteger whole = magnitude.shiftRight(-exponent);
        BigInteger scaled = magnitude.subtract(whole.shiftLeft(-exponent)).multiply(BigInteger.valueOf(SCALED_ONE));
        long fraction = shiftedToEven(scaled, -exponent, false).longValueExact();
        if (fraction == SCALED_ONE) {
            whole = whole.add(BigInteger.ONE);
            fraction = 0;
        }
        StringBuilder text = new StringBuilder(significand.signum() < 0 && (whole.signum() | fraction) != 0 ? "-" : "");
        text.append(Long.toUnsignedString(whole.longValue())); // the significand has at most 65 bits
        if (fraction != 0) {
            int point = text.length();
            text.append(SCALED_ONE + fraction).setCharAt(point, '.');
            while (text.charAt(text.length() - 1) == '0') {
                text.setLength(text.length() - 1);
            }
        }
        return text.toString();
    }

    /** Returns {@link #toString} in ASCII: at most 4,952 bytes. */
    public byte[] toBytes() {
        return toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    private LongDouble negate() {
        return new LongDouble(significand.negate(), exponent, -special);
    }

    private static LongDouble infinity(boolean negative) {
        return new LongDouble(BigInteger.ZERO, 0, negative ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY);
    }

    private static LongDouble fromDecimal(BigInteger digits, int exponent) {
        // A number below 10^(bits * log10(2) + 1) has at most so many digits. So numbers out of range are refused
        // before a huge power of ten is computed.
        int decimalDigits = (int) (digits.bitLength() * 0.30103) + 1;
        if (exponent + decimalDigits > MAX_DECIMAL_EXPONENT + 1) {
            return infinity(false);
        }
        if (exponent + decimalDigits < MIN_DECIMAL_EXPONENT) {
            return of(0);
        }
        if (exponent >= 0) {
            return rounded(digits.multiply(BigInteger.TEN.pow(exponent)), 0, false);
        }
        BigInteger divisor = BigInteger.TEN.pow(-exponent);
        // Two bits beyond the precision are enough for rounding. The division's remainder decides only ties.
        int shift = Math.max(0, PRECISION + 2 - digits.bitLength() + divisor.bitLength());
        BigInteger[] quotient = digits.shiftLeft(shift).divideAndRemainder(divisor);
        return rounded(quotient[0], -shift, quotient[1].signum() != 0);
    }

    /** Drops the lowest bits of a number that is not negative, and rounds half to even. */
    private static BigInteger shiftedToEven(BigInteger magnitude, int bits, boolean inexact) {
        BigInteger kept = magnitude.shiftRight(bits);
        boolean half = magnitude.testBit(bits - 1);
        boolean more = inexact || magnitude.getLowestSetBit() < bits - 1;
        return half && (more || kept.testBit(0)) ? kept.add(BigInteger.ONE) : kept;
    }

    /** Rounds {@code m × 2^e} half to even. If {@code inexact}, the exact value is a little further from zero. */
    private static LongDouble rounded(BigInteger m, int e, boolean inexact) {
        boolean negative = m.signum() < 0;
        BigInteger magnitude = m.abs();
        int excess = Math.max(magnitude.bitLength() - PRECISION, MIN_EXPONENT - e);
        int exponent = e;
        if (excess > 0) {
            magnitude = shiftedToEven(magnitude, excess, inexact);
            exponent += excess;
        }
        if (magnitude.bitLength() + exponent > MAX_EXPONENT) {
            return infinity(negative);
        }
        return new LongDouble(negative ? magnitude.negate() : magnitude, exponent, 0);
    }
}
