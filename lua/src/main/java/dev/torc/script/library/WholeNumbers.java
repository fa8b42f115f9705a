package dev.torc.script.library;

import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import org.jspecify.annotations.Nullable;

/** Reads whole numbers of any base as C's {@code strtoul} does. */
final class WholeNumbers {
    private WholeNumbers() {}

    /** Returns the number, or null if {@code text} is not one. A minus sign negates the number in 64 bits, as in C. */
    static @Nullable Double parse(LuaString text, int base) {
        String digits = text.upToNul().stripped().toString();
        boolean negative = digits.startsWith("-");
        int at = negative || digits.startsWith("+") ? 1 : 0;
        if (base == 16 && digits.regionMatches(true, at, "0x", 0, 2) && digit(digits, at + 2, base) >= 0) {
            at += 2;
        }
        if (at == digits.length()) {
            return null;
        }
        long value = 0;
        boolean overflow = false;
        for (; at < digits.length(); at++) {
            int digit = digit(digits, at, base);
            if (digit < 0) {
                return null;
            }
            overflow |= Long.compareUnsigned(value, Long.divideUnsigned(-1L - digit, base)) > 0;
            value = value * base + digit;
        }
        return LuaNumber.of(unsigned(overflow ? -1L : negative ? -value : value));
    }

    private static int digit(String text, int at, int base) {
        return at < text.length() && text.charAt(at) < 128 ? Character.digit(text.charAt(at), base) : -1;
    }

    private static double unsigned(long value) {
        // Halves the number but keeps the lost bit, so that it is rounded only once.
        return value >= 0 ? value : 2.0 * (value >>> 1 | value & 1);
    }
}
