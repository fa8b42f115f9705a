package dev.torc.script.interpreter;

import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/** Lua's operations with their metamethods, for functions in Java. */
public final class Operations {
    private static final LuaString TOSTRING = LuaString.of("__tostring");
    /** Errors here have no position, because no line of a script contains the operation. */
    private static final Site NOWHERE = new Site("", 0, 0);

    private Operations() {}

    /** {@code object[key]} */
    public static @Nullable Object index(LuaState lua, @Nullable Object object, @Nullable Object key) {
        return Metamethods.index(lua, object, key, NOWHERE, null);
    }

    /** {@code a < b} */
    public static boolean less(LuaState lua, @Nullable Object a, @Nullable Object b) {
        return Metamethods.less(lua, a, b, NOWHERE);
    }

    /** {@code a ^ b} */
    public static double power(double a, double b) {
        return Arithmetic.power(a, b);
    }

    /** Returns the result of Lua's {@code tostring}. */
    public static @Nullable Object tostring(LuaState lua, @Nullable Object value) {
        Object handler = Metamethods.find(lua, value, TOSTRING);
        if (handler != null) {
            return LuaFunction.first(lua.call(handler, value));
        }
        if (value instanceof Double number) {
            return Values.textOf(number);
        }
        return value instanceof LuaString ? value : LuaString.of(Values.describe(value));
    }
}
