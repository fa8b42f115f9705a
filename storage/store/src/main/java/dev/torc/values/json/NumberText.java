package dev.torc.values.json;

import dev.torc.memory.Memory;

/**
 * Writes numbers as RedisJSON does. A real has the fewest digits that read back as the same double. It has a point from
 * 0.00001 to below 1e16, such as {@code 1.0}, and otherwise an exponent without a plus, such as {@code 1e20}. Each
 * method writes at most 24 bytes, and returns the address after them.
 */
final class NumberText {
    private static final int POINT_MIN = -4;
    private static final int POINT_MAX = 16;
    private static final long[] TENS = new long[19];

    static {
        TENS[0] = 1;
        for (int i = 1; i < TENS.length; i++) {
            TENS[i] = 10 * TENS[i - 1];
        }
    }

    private final StringBuilder javaText = new StringBuilder(32);

    static long putInteger(long at, long integer, boolean isSigned) {
        if (integer >= 0) {
            return putDigits(at, integer, digitCount(integer));
        }
        long magnitude = isSigned ? -integer : integer;
        long tens = Long.divideUnsigned(magnitude, 10);
        long to = isSigned ? put(at, '-') : at;
        return putDigits(tens == 0 ? to : putDigits(to, tens, digitCount(tens)), magnitude - 10 * tens, 1);
    }

    /** Takes the digits from the JDK, which finds the shortest ones. */
    long putReal(long at, double real) {
        javaText.setLength(0);
        javaText.append(Math.abs(real));
        long digits = 0;
        int exponent = 0;
        int point = 0;
        int end = 0;
        for (; end < javaText.length(); end++) {
            char next = javaText.charAt(end);
            if (next == 'E') {
                exponent = Integer.parseInt(javaText, end + 1, javaText.length(), 10);
                break;
            } else if (next == '.') {
                point = end + 1;
            } else {
                digits = 10 * digits + (next - '0');
            }
        }
        exponent -= end - point;
        // The JDK never gives less than two digits, as in 4.9E-324. Only the least doubles can do with another one.
        if (real != 0 && digits < 100 && Math.abs(real) < Double.MIN_NORMAL) {
            long one = (digits + 5) / 10 * 10;
            digits = Double.parseDouble(one + "E" + exponent) == Math.abs(real) ? one : digits;
        }
        return putDecimal(Double.doubleToRawLongBits(real) < 0 ? put(at, '-') : at, digits, exponent);
    }

    /** Writes the real {@code signedDigits * 10^exponent}. */
    static long putDecimal(long at, long signedDigits, int exponent) {
        long to = signedDigits < 0 ? put(at, '-') : at;
        long digits = Math.abs(signedDigits);
        int count = digitCount(digits);
        int point = digits == 0 ? 1 : count + exponent;
        for (; count > 1 && digits % 10 == 0; count--) {
            digits /= 10;
        }
        if (point < POINT_MIN || point > POINT_MAX) {
            to = count == 1 ? putDigits(to, digits, 1) : putWithPoint(to, digits, count, 1);
            return putInteger(put(to, 'e'), point - 1L, true);
        } else if (point <= 0) {
            return putDigits(put(put(to, '0'), '.'), digits, count - point);
        } else if (point >= count) {
            return put(put(putDigits(to, digits * TENS[point - count], point), '.'), '0');
        }
        return putWithPoint(to, digits, count, point);
    }

    private static long putWithPoint(long at, long digits, int count, int point) {
        long end = putDigits(at + 1, digits, count);
        for (int i = 0; i < point; i++) {
            Memory.putByte(at + i, Memory.getByte(at + i + 1));
        }
        Memory.putByte(at + point, '.');
        return end;
    }

    private static int digitCount(long number) {
        // 1233 / 4096 is the logarithm of 2.
        int atLeast = (Long.SIZE - Long.numberOfLeadingZeros(number | 1)) * 1233 >>> 12;
        return (number | 1) >= TENS[atLeast] ? atLeast + 1 : atLeast;
    }

    /** Writes a number that is not negative, with zeros before it up to a count of digits. */
    private static long putDigits(long at, long number, int count) {
        long rest = number;
        int left = count;
        for (; left >= 2; left -= 2) {
            int pair = (int) (rest % 100);
            rest /= 100;
            Memory.putShort(at + left - 2, ('0' + pair % 10) << 8 | ('0' + pair / 10));
        }
        if (left == 1) {
            Memory.putByte(at, '0' + (int) rest);
        }
        return at + count;
    }

    private static long put(long at, char character) {
        Memory.putByte(at, character);
        return at + 1;
    }
}
