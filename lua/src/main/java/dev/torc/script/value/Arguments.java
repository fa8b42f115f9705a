package dev.torc.script.value;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a call to a Java function, counted from 1 as in Lua's error texts. Methods that ask for a type
 * convert between numbers and strings as Lua does, and throw Lua's "bad argument" errors.
 */
public final class Arguments {
    private final LuaState lua;
    private final @Nullable Object[] values;

    public Arguments(LuaState lua, @Nullable Object[] values) {
        this.lua = lua;
        this.values = values;
    }

    public LuaState lua() {
        return lua;
    }

    public int count() {
        return values.length;
    }

    /** Returns an argument of any type, or null if it is nil or missing. */
    public @Nullable Object get(int index) {
        return index <= values.length ? values[index - 1] : null;
    }

    /** Returns all arguments from {@code index} on. */
    public @Nullable Object[] from(int index) {
        return index > values.length ? LuaFunction.NONE : Arrays.copyOfRange(values, index - 1, values.length);
    }

    /** Returns an argument that may be nil but must be present. */
    public @Nullable Object any(int index) {
        if (index > values.length) {
            throw wrong(index, "value expected");
        }
        return values[index - 1];
    }

    public LuaString string(int index) {
        Object value = get(index);
        if (value instanceof LuaString string) {
            lua.poll(); // a function may have thousands of long arguments
            return string;
        }
        if (value instanceof Double number) {
            return Values.textOf(number);
        }
        throw wrongType(index, "string");
    }

    public double number(int index) {
        Object value = get(index);
        if (value instanceof Double number) {
            return number;
        }
        lua.poll();
        Double converted = Values.toNumber(value);
        if (converted == null) {
            throw wrongType(index, "number");
        }
        return converted;
    }

    /** Returns a number without its fraction. */
    public long integer(int index) {
        return Values.toLong(number(index));
    }

    /** Returns a number without its fraction, cut to 32 bits as C does for an {@code int}. */
    public int smallInteger(int index) {
        return (int) integer(index);
    }

    public LuaTable table(int index) {
        if (get(index) instanceof LuaTable table) {
            return table;
        }
        throw wrongType(index, "table");
    }

    public LuaFunction function(int index) {
        if (get(index) instanceof LuaFunction function) {
            return function;
        }
        throw wrongType(index, "function");
    }

    /** Returns whether an argument is present and not nil. */
    public boolean has(int index) {
        return get(index) != null;
    }

    public LuaString string(int index, LuaString otherwise) {
        return has(index) ? string(index) : otherwise;
    }

    public long integer(int index, long otherwise) {
        return has(index) ? integer(index) : otherwise;
    }

    public int smallInteger(int index, int otherwise) {
        return has(index) ? smallInteger(index) : otherwise;
    }

    /** Returns an error to throw: "bad argument #index to 'name' (problem)". */
    public LuaError wrong(int index, String problem) {
        return new ArgumentError(index, problem);
    }

    /** Returns an error to throw: "bad argument #index to 'name' (expected expected, got …)". */
    public LuaError wrongType(int index, String expected) {
        return wrong(
                index,
                expected + " expected, got " + (index > values.length ? "no value" : Values.typeName(get(index))));
    }
}
