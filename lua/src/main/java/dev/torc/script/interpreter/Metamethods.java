package dev.torc.script.interpreter;

import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.Operator;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/** The rare cases of each operation: operands of unusual types, metamethods and errors. */
final class Metamethods {
    private static final LuaString INDEX = LuaString.of("__index");
    private static final LuaString NEW_INDEX = LuaString.of("__newindex");
    private static final LuaString CONCAT = LuaString.of("__concat");
    private static final LuaString LENGTH = LuaString.of("__len");
    private static final LuaString EQUAL = LuaString.of("__eq");
    private static final LuaString LESS = LuaString.of("__lt");
    private static final LuaString AT_MOST = LuaString.of("__le");

    /** Maximum length of a chain of {@code __index} tables. */
    private static final int MAX_CHAIN = 100;

    private Metamethods() {}

    static @Nullable Object find(LuaState lua, @Nullable Object value, LuaString event) {
        LuaTable metatable = lua.metatable(value);
        return metatable == null ? null : metatable.get(event);
    }

    private static @Nullable Object call(LuaState lua, Site site, Object handler, @Nullable Object... args) {
        try {
            return LuaFunction.first(lua.call(handler, args));
        } catch (LuaError error) {
            throw site.leaving(error, null);
        }
    }

    static @Nullable Object index(
            LuaState lua, @Nullable Object object, @Nullable Object key, Site site, @Nullable Expression name) {
        Object holder = object;
        for (int i = 0; i < MAX_CHAIN; i++) {
            Object handler;
            if (holder instanceof LuaTable table) {
                Object value = table.get(key);
                if (value != null) {
                    return value;
                }
                handler = find(lua, table, INDEX);
                if (handler == null) {
                    return null;
                }
            } else {
                handler = find(lua, holder, INDEX);
                if (handler == null) {
                    throw site.typeError("index", holder, i == 0 ? name : null);
                }
            }
            if (handler instanceof LuaFunction) {
                return call(lua, site, handler, holder, key);
            }
            holder = handler;
        }
        throw site.error("loop in gettable");
    }

    static void setIndex(
            LuaState lua,
            @Nullable Object object,
            @Nullable Object key,
            @Nullable Object value,
            Site site,
            @Nullable Expression name) {
        Object holder = object;
        for (int i = 0; i < MAX_CHAIN; i++) {
            Object handler;
            if (holder instanceof LuaTable table) {
                handler = table.metatable() == null || table.get(key) != null ? null : find(lua, table, NEW_INDEX);
                if (handler == null) {
                    setRaw(table, key, value, site);
                    return;
                }
            } else {
                handler = find(lua, holder, NEW_INDEX);
                if (handler == null) {
                    throw site.typeError("index", holder, i == 0 ? name : null);
                }
            }
            if (handler instanceof LuaFunction) {
                call(lua, site, handler, holder, key, value);
                return;
            }
            holder = handler;
        }
        throw site.error("loop in settable");
    }

    static void setRaw(LuaTable table, @Nullable Object key, @Nullable Object value, Site site) {
        try {
            table.set(key, value);
        } catch (LuaError error) {
            throw table.isReadOnly() ? site.error(Values.describe(error.value())) : site.leaving(error, null);
        }
    }

    /** Returns the function that runs when {@code value} is called. It gets {@code value} as its first argument. */
    static LuaFunction callable(LuaState lua, @Nullable Object value, Site site, @Nullable Expression call) {
        if (lua.callHandler(value) instanceof LuaFunction function) {
            return function;
        }
        throw site.callError(value, call);
    }

    static @Nullable Object arithmetic(
            Operator operator,
            LuaState lua,
            @Nullable Object a,
            @Nullable Object b,
            Site site,
            Expression left,
            Expression right) {
        Double x = Values.toNumber(a);
        Double y = Values.toNumber(b);
        if (x != null && y != null) {
            return LuaNumber.of(Arithmetic.compute(operator, x, y));
        }
        LuaString event = Arithmetic.event(operator);
        Object handler = find(lua, a, event);
        if (handler == null) {
            handler = find(lua, b, event);
        }
        if (handler != null) {
            return call(lua, site, handler, a, b);
        }
        throw x == null
                ? site.typeError("perform arithmetic on", a, left)
                : site.typeError("perform arithmetic on", b, right);
    }

    static @Nullable Object length(LuaState lua, @Nullable Object value, Site site, Expression operand) {
        return switch (value) {
            case LuaTable table -> LuaNumber.of(table.length());
            case LuaString string -> LuaNumber.of(string.length());
            case null, default -> {
                Object handler = find(lua, value, LENGTH);
                if (handler == null) {
                    throw site.typeError("get length of", value, operand);
                }
                yield call(lua, site, handler, value, null);
            }
        };
    }

    static @Nullable Object concat(
            LuaState lua, @Nullable Object a, @Nullable Object b, Site site, Expression left, Expression right) {
        Object handler = find(lua, a, CONCAT);
        if (handler == null) {
            handler = find(lua, b, CONCAT);
        }
        if (handler != null) {
            return call(lua, site, handler, a, b);
        }
        throw a instanceof LuaString || a instanceof Double
                ? site.typeError("concatenate", b, right)
                : site.typeError("concatenate", a, left);
    }

    static boolean equal(LuaState lua, @Nullable Object a, @Nullable Object b, Site site) {
        if (Values.rawEquals(a, b)) {
            return true;
        }
        if (!(a instanceof LuaTable && b instanceof LuaTable)) {
            return false;
        }
        Object handler = sharedHandler(lua, a, b, EQUAL);
        return handler != null && Values.isTrue(call(lua, site, handler, a, b));
    }

    static boolean less(LuaState lua, @Nullable Object a, @Nullable Object b, Site site) {
        if (a instanceof Double x && b instanceof Double y) {
            return x < y;
        }
        if (a instanceof LuaString x && b instanceof LuaString y) {
            return x.compareTo(y) < 0;
        }
        Object handler = sameType(a, b) ? sharedHandler(lua, a, b, LESS) : null;
        if (handler == null) {
            throw notComparable(a, b, site);
        }
        return Values.isTrue(call(lua, site, handler, a, b));
    }

    static boolean atMost(LuaState lua, @Nullable Object a, @Nullable Object b, Site site) {
        if (a instanceof Double x && b instanceof Double y) {
            return x <= y;
        }
        if (a instanceof LuaString x && b instanceof LuaString y) {
            return x.compareTo(y) <= 0;
        }
        if (sameType(a, b)) {
            Object handler = sharedHandler(lua, a, b, AT_MOST);
            if (handler != null) {
                return Values.isTrue(call(lua, site, handler, a, b));
            }
            handler = sharedHandler(lua, a, b, LESS);
            if (handler != null) {
                return !Values.isTrue(call(lua, site, handler, b, a));
            }
        }
        throw notComparable(a, b, site);
    }

    private static boolean sameType(@Nullable Object a, @Nullable Object b) {
        return Values.typeName(a).equals(Values.typeName(b));
    }

    /** Returns the handler for two values if both have the same one. */
    private static @Nullable Object sharedHandler(
            LuaState lua, @Nullable Object a, @Nullable Object b, LuaString event) {
        Object handler = find(lua, a, event);
        return handler != null && Values.rawEquals(handler, find(lua, b, event)) ? handler : null;
    }

    private static LuaError notComparable(@Nullable Object a, @Nullable Object b, Site site) {
        String x = Values.typeName(a);
        String y = Values.typeName(b);
        // Lua compares only the third letter of the type names. So a string and a thread are "two string values".
        return site.error(
                x.charAt(2) == y.charAt(2)
                        ? "attempt to compare two " + x + " values"
                        : "attempt to compare " + x + " with " + y);
    }
}
