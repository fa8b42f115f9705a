package dev.torc.script.formats;

import dev.torc.script.value.LuaString;

/** Finds the end of a number within a longer text, as C's {@code strtod} does. */
final class NumberScan {
    private NumberScan() {}

    /** Returns the end of the number that begins at {@code start}, or {@code start} if there is none. */
    static int end(LuaString text, int start) {
        int at = start;
        if (is(text, at, '+') || is(text, at, '-')) {
            at++;
        }
        for (String word : new String[] {"infinity", "inf", "nan"}) {
            if (startsWith(text, at, word)) {
                return at + word.length();
            }
        }
        if (is(text, at, '0') && (is(text, at + 1, 'x') || is(text, at + 1, 'X'))) {
            int digits = mantissa(text, at + 2, 16);
            if (digits > at + 2) {
                return exponent(text, digits, 'p');
            }
        }
        int digits = mantissa(text, at, 10);
        return digits == at ? start : exponent(text, digits, 'e');
    }

    /** Returns the end of digits with at most one point, or {@code start} if there is no digit. */
    private static int mantissa(LuaString text, int start, int radix) {
        int at = digits(text, start, radix);
        int count = at - start;
        if (is(text, at, '.')) {
            int end = digits(text, at + 1, radix);
            count += end - at - 1;
            at = end;
        }
        return count == 0 ? start : at;
    }

    private static int exponent(LuaString text, int start, char letter) {
        if (!is(text, start, letter) && !is(text, start, Character.toUpperCase(letter))) {
            return start;
        }
        int at = start + 1;
        if (is(text, at, '+') || is(text, at, '-')) {
            at++;
        }
        int end = digits(text, at, 10);
        return end == at ? start : end;
    }

    private static int digits(LuaString text, int start, int radix) {
        int at = start;
        while (at < text.length() && text.at(at) < 128 && Character.digit(text.at(at), radix) >= 0) {
            at++;
        }
        return at;
    }

    static boolean isDigit(int octet) {
        return octet >= '0' && octet <= '9';
    }

    /** Whether the text has a lower-case word at {@code start}, in any case. */
    static boolean startsWith(LuaString text, int start, String word) {
        for (int i = 0; i < word.length(); i++) {
            if (start + i >= text.length() || Character.toLowerCase(text.at(start + i)) != word.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private static boolean is(LuaString text, int at, char expected) {
        return at < text.length() && text.at(at) == expected;
    }
}
