package dev.torc.script.value;

import org.jspecify.annotations.Nullable;

/** The type, text and number of any value. */
public final class Values {
    /** The text of a whole number from here on has an exponent. */
    private static final long PLAIN_END = 100_000_000_000_000L;

    private Values() {}

    /** Returns the result of Lua's {@code type}. */
    public static String typeName(@Nullable Object value) {
        return switch (value) {
            case null -> "nil";
            case Boolean truth -> "boolean";
            case Double number -> "number";
            case LuaString string -> "string";
            case LuaTable table -> "table";
            case LuaFunction function -> "function";
            case LuaUserdata userdata -> "userdata";
            default -> "thread";
        };
    }

    /** Returns false for nil and false, and true for everything else. */
    @SuppressWarnings("ReferenceEquality") // Each truth value is one object.
    public static boolean isTrue(@Nullable Object value) {
        return value != null && value != Boolean.FALSE;
    }

    /** Compares values like Lua's {@code ==} without metamethods. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean rawEquals(@Nullable Object a, @Nullable Object b) {
        if (a instanceof Double x) {
            return b instanceof Double y && (double) x == y;
        }
        return a == b || a != null && a.equals(b);
    }

    /** Returns a value's text like {@code tostring} without metamethods. */
    public static String describe(@Nullable Object value) {
        return switch (value) {
            case null -> "nil";
            case Double number -> NumberText.general(number, 14);
            case LuaTable table -> "table: " + address(table);
            case LuaFunction function -> "function: " + address(function);
            default -> value.toString();
        };
    }

    static String address(Object value) {
        return String.format("0x%014x", LuaObject.addressOf(value) * 16L);
    }

    /** Returns a number's text like {@code tostring} and {@code ..}: {@code %.14g}. */
    public static LuaString textOf(double number) {
        long whole = (long) number;
        return whole == number && whole > 0 && whole < PLAIN_END
                ? digitsOf(whole)
                : LuaString.of(NumberText.general(number, 14));
    }

    private static LuaString digitsOf(long positive) {
        int length = 1;
        for (long power = 10; power <= positive; power *= 10) {
            length++;
        }
        byte[] digits = new byte[length];
        long rest = positive;
        for (int i = length - 1; i >= 0; i--, rest /= 10) {
            digits[i] = (byte) ('0' + rest % 10);
        }
        return LuaString.wrap(digits);
    }

    /** Returns the number that a string contains, or null if it contains none. */
    public static @Nullable Double parse(LuaString text) {
        return NumberParser.parse(text);
    }

    /** Returns a number itself, or the number that a string contains. Returns null for all other values. */
    public static @Nullable Double toNumber(@Nullable Object value) {
        if (value instanceof Double number) {
            return number;
        }
        return value instanceof LuaString string ? parse(string) : null;
    }

    /** Returns a number without its fraction, converted as in C. Numbers that do not fit become the smallest long. */
    public static long toLong(double number) {
        return number >= -0x1p63 && number < 0x1p63 ? (long) number : Long.MIN_VALUE;
    }
}
