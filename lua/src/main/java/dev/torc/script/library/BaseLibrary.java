package dev.torc.script.library;

import dev.torc.script.interpreter.Chunk;
import dev.torc.script.interpreter.Iteration;
import dev.torc.script.interpreter.Operations;
import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/** Lua's functions outside of libraries, as far as Redis has them. */
final class BaseLibrary {
    private static final LuaString PROTECTED = LuaString.of("__metatable");
    private static final LuaString HANDLER_FAILED = LuaString.of("error in error handling");

    private static final int LIBRARIES_KB = 32;

    /** What Lua's collector has for its pause and its speed. Scripts cannot tune Java's. */
    private static final int COLLECTOR_PERCENT = 200;

    private BaseLibrary() {}

    static void addTo(LuaTable globals) {
        globals.set("_G", globals);
        globals.set("_VERSION", LuaString.of("Lua 5.1"));
        globals.define("assert", BaseLibrary::check);
        globals.define("collectgarbage", BaseLibrary::collectGarbage);
        globals.define("gcinfo", args -> kilobytes(args.lua()));
        globals.define("error", args -> {
            int level = args.smallInteger(2, 1);
            Object value = args.get(1);
            throw new LuaError(level > 0 && value instanceof Double number ? Values.textOf(number) : value, level);
        });
        globals.define("getmetatable", args -> {
            LuaTable metatable = args.lua().metatable(args.any(1));
            Object shown = metatable == null ? null : metatable.get(PROTECTED);
            return shown == null ? metatable : shown;
        });
        globals.define("setmetatable", BaseLibrary::setMetatable);
        globals.set("next", Iteration.NEXT);
        globals.define("pairs", args -> LuaFunction.values(Iteration.NEXT, args.table(1), null));
        globals.define("ipairs", args -> LuaFunction.values(Iteration.NEXT_ITEM, args.table(1), LuaNumber.of(0)));
        globals.define("rawequal", args -> Values.rawEquals(args.any(1), args.any(2)));
        globals.define("rawget", args -> args.table(1).get(args.any(2)));
        globals.define("rawset", args -> {
            LuaTable table = args.table(1);
            args.any(2);
            table.set(args.get(2), args.any(3));
            return table;
        });
        globals.define("select", BaseLibrary::select);
        globals.define("tonumber", BaseLibrary::toNumber);
        globals.define("tostring", args -> Operations.tostring(args.lua(), args.any(1)));
        globals.define("type", args -> LuaString.of(Values.typeName(args.any(1))));
        globals.define("unpack", BaseLibrary::unpack);
        globals.define("load", args -> load(args, globals));
        globals.define("loadstring", args -> {
            LuaString source = args.string(1);
            return compile(args.lua(), source, args.string(2, source), globals);
        });
        globals.define("pcall", args -> {
            Object function = args.any(1);
            return attempt(args.lua(), function, args.from(2), null);
        });
        globals.define("xpcall", args -> {
            Object handler = args.any(2);
            return attempt(args.lua(), args.get(1), LuaFunction.NONE, handler);
        });
    }

    private static @Nullable Object check(Arguments args) {
        if (!Values.isTrue(args.any(1))) {
            throw new LuaError(args.string(2, LuaString.of("assertion failed!")), 1);
        }
        return args.from(1);
    }

    private static Object collectGarbage(Arguments args) {
        return switch (args.string(1, LuaString.of("collect")).toString()) {
            case "count" -> kilobytes(args.lua());
            case "step" -> true;
            case "collect", "stop", "restart" -> LuaNumber.of(0);
            case "setpause", "setstepmul" -> LuaNumber.of(COLLECTOR_PERCENT);
            default -> throw args.wrong(1, "invalid option '" + args.string(1) + "'");
        };
    }

    /**
     * Returns the memory of the libraries and what this script has requested so far. Java's heap is shared, so its size
     * says nothing about scripts.
     */
    private static Double kilobytes(LuaState lua) {
        return LuaNumber.of((double) (LIBRARIES_KB + (lua.allocated() >> 10)));
    }

    private static Object setMetatable(Arguments args) {
        LuaTable table = args.table(1);
        if (args.count() < 2 || args.has(2) && !(args.get(2) instanceof LuaTable)) {
            throw args.wrong(2, "nil or table expected");
        }
        if (table.metatable() != null && table.metatable().get(PROTECTED) != null) {
            throw new LuaError("cannot change a protected metatable");
        }
        if (table.isReadOnly()) {
            throw LuaTable.readOnlyError();
        }
        table.setMetatable(args.get(2) instanceof LuaTable metatable ? metatable : null);
        return table;
    }

    private static Object select(Arguments args) {
        int given = args.count();
        if (args.get(1) instanceof LuaString word && word.length() > 0 && word.at(0) == '#') {
            return LuaNumber.of(given - 1);
        }
        int index = args.smallInteger(1);
        if (index < 0) {
            index = given + index;
        } else if (index > given) {
            index = given;
        }
        if (index < 1) {
            throw args.wrong(1, "index out of range");
        }
        return args.from(index + 1);
    }

    private static @Nullable Object toNumber(Arguments args) {
        int base = args.smallInteger(2, 10);
        if (base == 10) {
            return Values.toNumber(args.any(1));
        }
        LuaString text = args.string(1);
        if (base < 2 || base > 36) {
            throw args.wrong(2, "base out of range");
        }
        return WholeNumbers.parse(text, base);
    }

    private static Object unpack(Arguments args) {
        LuaTable table = args.table(1);
        int first = args.smallInteger(2, 1);
        int last = args.has(3) ? args.smallInteger(3) : table.length();
        if (first > last) {
            return LuaFunction.NONE;
        }
        long count = (long) last - first + 1;
        if (!LuaState.canReturn(count, args)) {
            throw new LuaError("too many results to unpack");
        }
        args.lua().allocate(4 * count);
        @Nullable Object[] values = new Object[(int) count];
        for (int i = 0; i < values.length; i++) {
            values[i] = table.get(first + i);
        }
        return values;
    }

    private static Object load(Arguments args, LuaTable globals) {
        LuaFunction reader = args.function(1);
        LuaString name = args.string(2, LuaString.of("=(load)"));
        try {
            return compile(args.lua(), readAll(args, reader), name, globals);
        } catch (LuaError error) {
            return LuaFunction.values(null, error.value());
        }
    }

    private static LuaString readAll(Arguments args, LuaFunction reader) {
        ByteArrayOutputStream source = new ByteArrayOutputStream();
        while (true) {
            Object part = LuaFunction.first(args.lua().call(reader));
            if (part instanceof LuaString text && text.length() > 0) {
                args.lua().allocate(text.length());
                source.writeBytes(text.bytes());
            } else if (part == null || part instanceof LuaString) {
                return LuaString.wrap(source.toByteArray());
            } else {
                throw new LuaError(LuaString.of("reader function must return a string"), 0);
            }
        }
    }

    private static Object compile(LuaState lua, LuaString source, LuaString name, LuaTable globals) {
        try {
            return Chunk.load(lua, name, source).function(globals);
        } catch (LuaError error) {
            return LuaFunction.values(null, error.value());
        }
    }

    private static Object attempt(
            LuaState lua, @Nullable Object function, @Nullable Object[] args, @Nullable Object handler) {
        Object failure;
        try {
            return LuaFunction.prepend(true, lua.call(function, args));
        } catch (LuaError error) {
            failure = error.value();
        } catch (StackOverflowError tooDeep) {
            failure = LuaString.of("stack overflow");
        }
        if (failure instanceof LuaString text) {
            lua.allocate(text.length()); // adding the position has copied the text
        }
        if (handler == null) {
            return LuaFunction.values(false, textOf(failure));
        }
        if (!(handler instanceof LuaFunction)) { // Lua ignores a handler's __call
            return LuaFunction.values(false, HANDLER_FAILED);
        }
        try {
            return LuaFunction.values(false, LuaFunction.first(lua.call(handler, failure)));
        } catch (LuaError error) {
            return LuaFunction.values(false, HANDLER_FAILED);
        }
    }

    /** Returns the text of an error reply instead of the table around it, as Redis's {@code pcall} does. */
    private static @Nullable Object textOf(@Nullable Object failure) {
        Object text = failure instanceof LuaTable table ? table.get("err") : null;
        return text instanceof LuaString || text instanceof Double ? text : failure;
    }
}
