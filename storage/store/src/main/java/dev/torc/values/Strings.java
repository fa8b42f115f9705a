package dev.torc.values;

import dev.torc.memory.Memory;

/**
 * The form of strings in entries: a <em>code</em>, followed by bytes. The code is the string's length, or -n for an
 * integer that is stored as a number of n bytes.
 *
 * <pre>
 * 0x70 to 0x77   a number of 1 to 8 bytes, least significant first, as two's complement
 * others         the length, a varint; 112 to 119 take two bytes
 * </pre>
 */
public final class Strings {
    private static final int NUMBERS = 0x70;
    private static final int NUMBERS_END = NUMBERS + Long.BYTES;

    private Strings() {}

    public static int code(long at) {
        int first = Memory.getByte(at);
        return first < NUMBERS ? Varints.get(at) : first < NUMBERS_END ? NUMBERS - 1 - first : first;
    }

    private static boolean isLengthOfNumber(int code) {
        return code >= NUMBERS && code < NUMBERS_END;
    }

    /** Returns the size in bytes of an encoded code. */
    public static int codeSize(int code) {
        return code < 0 ? 1 : isLengthOfNumber(code) ? 2 : Varints.size(code);
    }

    /** Returns the number of bytes that follow a code. */
    public static int length(int code) {
        return Math.abs(code);
    }

    /** Returns the address behind a stored string. */
    static long end(long string) {
        int first = Memory.getUnsignedByte(string);
        if (isLength(first)) {
            return string + 1 + first;
        }
        int code = code(string);
        return string + codeSize(code) + length(code);
    }

    /** Returns the address behind an unchecked string, or one behind {@code limit} if there is no such string. */
    public static long endWithin(long string, long limit, boolean mayBeNumber) {
        long last = string;
        while (last < limit && Memory.getByte(last) < 0) {
            last++;
        }
        if (last >= limit) {
            return limit + 1;
        }
        int code = code(string);
        boolean isValid = last - string + 1 == codeSize(code) && (code >= 0 || mayBeNumber && code >= -Long.BYTES);
        return isValid ? last + 1 + length(code) : limit + 1;
    }

    /** Returns whether the unsigned first byte of a stored string is small enough to be its length. */
    static boolean isLength(int firstByte) {
        return firstByte < NUMBERS;
    }

    /** Returns the first byte of an encoded code, unsigned. */
    static int firstByte(int code) {
        return code < 0 ? NUMBERS - 1 - code : codeSize(code) == 1 ? code : code & 0x7F | 0x80;
    }

    /** Writes a code and returns the address after it. */
    static long put(long at, int code) {
        if (code < 0) {
            Memory.putByte(at, NUMBERS - 1 - code);
            return at + 1;
        }
        if (isLengthOfNumber(code)) {
            Memory.putByte(at, code | 0x80);
            Memory.putByte(at + 1, 0);
            return at + 2;
        }
        return Varints.put(at, code);
    }

    /**
     * Writes a string as a length and bytes, or as a number if that is shorter. Returns the address after it. Up to 9
     * bytes more than the string's length may be overwritten.
     */
    public static long putString(long to, long text, int length) {
        int code = codeOf(text, length);
        long at = put(to, code);
        if (code < 0) {
            Memory.putLong(at, Bytes.integer(text, length));
        } else {
            Memory.copy(text, at, length);
        }
        return at + length(code);
    }

    // ---- numbers

    /** Returns the code for a string: a number's or the length. */
    static int codeOf(long text, int length) {
        return isNumber(text, length) ? codeOf(Bytes.integer(text, length)) : length;
    }

    /**
     * Returns whether a string is stored as a number. That is shorter for all integers of two characters or more. So
     * each string has exactly one form.
     */
    static boolean isNumber(long text, int length) {
        return length > 1 && Bytes.isInteger(text, length);
    }

    static int codeOf(long number) {
        return -((Long.SIZE - Long.numberOfLeadingZeros(number ^ number >> 63)) / Byte.SIZE + 1);
    }

    private static long number(long at, int code) {
        long number = Memory.getByte(at - code - 1);
        for (int i = -code - 2; i >= 0; i--) {
            number = number << 8 | Memory.getUnsignedByte(at + i);
        }
        return number;
    }

    /**
     * Returns the first integer that is at least {@code number} among the members of a packed set, or {@code end}. It
     * steps by the size that it expects, like {@link BlockSearch}.
     */
    static long firstAtLeast(long start, long end, long number) {
        long at = start;
        while (at < end) {
            int first = Memory.getUnsignedByte(at);
            if (!isLengthOfNumber(first)) {
                if (first == 1 && Bytes.isInteger(at + 1, 1) && Bytes.integer(at + 1, 1) >= number) {
                    return at;
                }
                at = end(at);
                continue;
            }
            int bytes = first - NUMBERS + 1;
            do {
                if (numberBefore(at + 1 + bytes, bytes) >= number) {
                    return at;
                }
                at += 1 + bytes;
            } while (at < end && Memory.getUnsignedByte(at) == first);
        }
        return end;
    }

    /**
     * Reads the stored number that ends at an address. Reads the four bytes before it, even if the number is shorter.
     */
    private static long numberBefore(long end, int bytes) {
        long high = Memory.getInt(end - Integer.BYTES);
        return bytes <= Integer.BYTES
                ? high >> Byte.SIZE * (Integer.BYTES - bytes)
                : high << Byte.SIZE * (bytes - Integer.BYTES) | Integer.toUnsignedLong(Memory.getInt(end - bytes));
    }

    /** Writes the decimal digits of a stored number, at most 20 bytes. Returns how many. */
    public static int write(long at, int code, long to) {
        long number = number(at, code);
        int sign = number < 0 ? 1 : 0;
        int length = sign + 1;
        for (long rest = number / 10; rest != 0; rest /= 10) {
            length++;
        }
        Memory.putByte(to, '-');
        long rest = number;
        for (int i = length - 1; i >= sign; i--) {
            Memory.putByte(to + i, '0' + (int) Math.abs(rest % 10));
            rest /= 10;
        }
        return length;
    }
}
