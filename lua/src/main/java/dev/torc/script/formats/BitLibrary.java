package dev.torc.script.formats;

import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import java.util.HexFormat;
import java.util.function.IntBinaryOperator;

/** {@code bit}: operations on 32 bits. Results are signed. */
public final class BitLibrary {
    /** Adding this number moves the rounded integer part of a double into the lowest bits of the sum. */
    private static final double ROUNDING = 0x1.8p52;

    private BitLibrary() {}

    public static LuaTable create() {
        LuaTable bit = new LuaTable();
        bit.define("tobit", args -> LuaNumber.of(bits(args, 1)));
        bit.define("bnot", args -> LuaNumber.of(~bits(args, 1)));
        bit.define("bswap", args -> LuaNumber.of(Integer.reverseBytes(bits(args, 1))));
        bit.define("tohex", BitLibrary::hex);
        bit.set("band", folding((a, b) -> a & b));
        bit.set("bor", folding((a, b) -> a | b));
        bit.set("bxor", folding((a, b) -> a ^ b));
        bit.set("lshift", shift((a, by) -> a << by));
        bit.set("rshift", shift((a, by) -> a >>> by));
        bit.set("arshift", shift((a, by) -> a >> by));
        bit.set("rol", shift(Integer::rotateLeft));
        bit.set("ror", shift(Integer::rotateRight));
        return bit;
    }

    private static LuaFunction folding(IntBinaryOperator operator) {
        return LuaFunction.of(args -> {
            int result = bits(args, 1);
            for (int i = 2; i <= args.count(); i++) {
                result = operator.applyAsInt(result, bits(args, i));
            }
            return LuaNumber.of(result);
        });
    }

    /** Returns a shift function. Java uses only the lowest five bits of the width, as Redis's library does. */
    private static LuaFunction shift(IntBinaryOperator operator) {
        return LuaFunction.of(args -> {
            int value = bits(args, 1);
            return LuaNumber.of(operator.applyAsInt(value, bits(args, 2)));
        });
    }

    private static LuaString hex(Arguments args) {
        int value = bits(args, 1);
        int digits = args.count() < 2 ? 8 : bits(args, 2);
        boolean upperCase = digits < 0;
        int shown = Math.min(8, Math.abs(Math.max(digits, -8)));
        HexFormat hex = upperCase ? HexFormat.of().withUpperCase() : HexFormat.of();
        return LuaString.of(hex.toHexDigits(value, shown));
    }

    private static int bits(Arguments args, int index) {
        return (int) Double.doubleToRawLongBits(args.number(index) + ROUNDING);
    }
}
