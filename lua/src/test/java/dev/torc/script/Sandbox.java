package dev.torc.script;

import dev.torc.script.formats.BitLibrary;
import dev.torc.script.formats.JsonLibrary;
import dev.torc.script.formats.JsonSettings;
import dev.torc.script.formats.MessagePackLibrary;
import dev.torc.script.formats.StructLibrary;
import dev.torc.script.interpreter.Chunk;
import dev.torc.script.library.Libraries;
import dev.torc.script.value.Budget;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.RandomNumbers;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/** Runs scripts as Redis runs them with EVAL, and shows their replies as text. */
final class Sandbox {
    static final int STACK_BYTES = 750 << 10;

    /** Where the random numbers of each redis-server begin. */
    private static final long REDIS_START = 0x1234ABCD330EL;

    final LuaState lua;
    final LuaTable globals;

    Sandbox() {
        this(Budget.UNLIMITED);
    }

    Sandbox(Budget budget) {
        lua = new LuaState(
                budget,
                STACK_BYTES,
                task -> Thread.ofPlatform().daemon().stackSize(2 << 20).start(task));
        globals = Libraries.install(lua, new RandomNumbers(REDIS_START));
        globals.set("cjson", JsonLibrary.create(new JsonSettings()));
        globals.set("cmsgpack", MessagePackLibrary.create());
        globals.set("struct", StructLibrary.create());
        globals.set("bit", BitLibrary.create());
        LuaTable metatable = new LuaTable();
        metatable.set("__index", LuaFunction.of(args -> {
            throw new LuaError("Script attempted to access nonexistent global variable '" + args.get(2) + "'");
        }));
        globals.setMetatable(metatable);
        Libraries.protect(lua, globals);
    }

    /** The reply to a script: its first result, or "-ERR ", the error and "@" with its line. */
    String run(String script) {
        LuaFunction function;
        try {
            function = Chunk.compile("user_script", LuaString.of(script)).function(globals);
        } catch (LuaError error) {
            return "-ERR Error compiling script (new function): " + oneLine(error.value());
        }
        try {
            return show(LuaFunction.first(lua.call(function)));
        } catch (LuaError error) {
            return error.value() instanceof LuaTable table
                    ? "-" + oneLine(table.get("err")) + " @" + error.line()
                    : "-ERR " + oneLine(error.value()) + " @" + error.line();
        }
    }

    private static String oneLine(@Nullable Object value) {
        return Values.describe(value).replace('\n', ' ').replace('\r', ' ');
    }

    private static String show(@Nullable Object result) {
        return switch (result) {
            case null -> "(nil)";
            case Boolean truth -> truth ? "1" : "(nil)";
            case Double number -> Long.toString(Values.toLong(number));
            default -> result.toString();
        };
    }
}
