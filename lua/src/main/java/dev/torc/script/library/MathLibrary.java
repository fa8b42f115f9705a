package dev.torc.script.library;

import dev.torc.script.interpreter.Operations;
import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.RandomNumbers;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/** The library {@code math}. */
final class MathLibrary {
    private static final double DEGREES = 180;

    private MathLibrary() {}

    static LuaTable create(RandomNumbers random) {
        LuaTable library = new LuaTable();
        set(library, "abs", Math::abs);
        set(library, "acos", x -> orNaN(x, Math.acos(x)));
        set(library, "asin", x -> orNaN(x, Math.asin(x)));
        set(library, "atan", Math::atan);
        set(library, "atan2", Math::atan2);
        set(library, "ceil", Math::ceil);
        set(library, "cos", Math::cos);
        set(library, "cosh", MathLibrary::cosh);
        set(library, "deg", x -> x / (Math.PI / DEGREES));
        set(library, "exp", Math::exp);
        set(library, "floor", Math::floor);
        set(library, "fmod", (x, y) -> x % y);
        set(library, "log", Math::log);
        set(library, "log10", x -> orNaN(x, Math.log10(x)));
        library.set("mod", library.get("fmod"));
        set(library, "pow", Operations::power);
        set(library, "rad", x -> x * (Math.PI / DEGREES));
        set(library, "sin", Math::sin);
        set(library, "sinh", Math::sinh);
        set(library, "sqrt", Math::sqrt);
        set(library, "tan", Math::tan);
        set(library, "tanh", Math::tanh);
        library.set("huge", Double.POSITIVE_INFINITY);
        library.set("pi", Math.PI);
        library.define("frexp", MathLibrary::split);
        library.define("ldexp", args -> LuaNumber.of(Math.scalb(args.number(1), args.smallInteger(2))));
        library.define("max", args -> extreme(args, 1));
        library.define("min", args -> extreme(args, -1));
        library.define("modf", MathLibrary::wholeAndFraction);
        library.define("random", args -> random(args, args.lua().view(random).next()));
        library.define("randomseed", args -> {
            args.lua().view(random).seed(args.smallInteger(1));
            return LuaFunction.NONE;
        });
        return library;
    }

    private static void set(LuaTable library, String name, DoubleUnaryOperator function) {
        library.define(name, args -> LuaNumber.of(function.applyAsDouble(args.number(1))));
    }

    private static void set(LuaTable library, String name, DoubleBinaryOperator function) {
        library.define(name, args -> LuaNumber.of(function.applyAsDouble(args.number(1), args.number(2))));
    }

    /**
     * Returns the result, with the sign that C gives to NaN: "nan" for an argument outside of these functions' range,
     * and "-nan" otherwise.
     */
    private static double orNaN(double argument, double result) {
        return Double.isNaN(result) && !Double.isNaN(argument) ? Double.NaN : result;
    }

    /** Computes the hyperbolic cosine as exactly as C, which Java's method does not. */
    private static double cosh(double x) {
        double power = Math.exp(Math.abs(x));
        return Double.isInfinite(power) ? Math.cosh(x) : power / 2 + 0.5 / power;
    }

    private static Object extreme(Arguments args, int sign) {
        double best = args.number(1);
        for (int i = 2; i <= args.count(); i++) {
            double number = args.number(i);
            if (sign > 0 ? number > best : number < best) {
                best = number;
            }
        }
        return LuaNumber.of(best);
    }

    private static Object wholeAndFraction(Arguments args) {
        double number = args.number(1);
        double whole = number > 0 ? Math.floor(number) : Math.ceil(number);
        double fraction = Double.isInfinite(number) ? 0 : number - whole;
        return LuaFunction.values(LuaNumber.of(whole), LuaNumber.of(Math.copySign(fraction, number)));
    }

    /** {@code frexp}: splits a number into a fraction from 0.5 to 1 and a power of two. */
    private static Object split(Arguments args) {
        double number = args.number(1);
        if (number == 0 || Double.isNaN(number) || Double.isInfinite(number)) {
            return LuaFunction.values(number, LuaNumber.of(0));
        }
        int exponent = Math.getExponent(number) + 1;
        if (Math.abs(number) < Double.MIN_NORMAL) {
            exponent = Math.getExponent(number * 0x1p54) - 53;
        }
        return LuaFunction.values(LuaNumber.of(Math.scalb(number, -exponent)), LuaNumber.of(exponent));
    }

    private static Object random(Arguments args, double random) {
        return switch (args.count()) {
            case 0 -> random;
            case 1 -> {
                int last = args.smallInteger(1);
                if (last < 1) {
                    throw args.wrong(1, "interval is empty");
                }
                yield LuaNumber.of(Math.floor(random * last) + 1);
            }
            case 2 -> {
                int first = args.smallInteger(1);
                int last = args.smallInteger(2);
                if (first > last) {
                    throw args.wrong(2, "interval is empty");
                }
                // C adds these values as 32-bit numbers.
                yield LuaNumber.of(Math.floor(random * (last - first + 1)) + first);
            }
            default -> throw new LuaError("wrong number of arguments");
        };
    }
}
