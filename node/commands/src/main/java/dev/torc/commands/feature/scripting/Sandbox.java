package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.commands.call.state.StateKey;
import dev.torc.script.formats.BitLibrary;
import dev.torc.script.formats.JsonLibrary;
import dev.torc.script.formats.MessagePackLibrary;
import dev.torc.script.formats.StructLibrary;
import dev.torc.script.library.Libraries;
import dev.torc.script.value.Arguments;
import dev.torc.script.value.Budget;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import java.util.Objects;

/**
 * The read-only globals that Lua code sees.
 *
 * <p>Each event loop has a sandbox for scripts, which find their {@code KEYS} in it. A library keeps variables between
 * calls, so the server has it once, and has one sandbox for all functions. Several loops may use that one at once.
 */
final class Sandbox {
    private static final StateKey<ServerState, Sandbox> FOR_FUNCTIONS =
            new StateKey<>(server -> new Sandbox(server, ScriptKind.FUNCTION));

    private static final LuaString KEYS = LuaString.of("KEYS");
    private static final LuaString ARGV = LuaString.of("ARGV");

    private final ServerState server;
    private final LuaTable globals;
    private final LuaTable stringMetatable;

    private Sandbox(ServerState server, ScriptKind kind) {
        this.server = server;
        SharedLuaState shared = SharedLuaState.of(server);
        LuaState lua = new LuaState(Budget.UNLIMITED);
        globals = Libraries.install(lua, shared.random());
        globals.set("cjson", JsonLibrary.create(shared.json(kind)));
        globals.set("cmsgpack", MessagePackLibrary.create());
        globals.set("struct", StructLibrary.create());
        globals.set("bit", BitLibrary.create());
        LuaTable os = new LuaTable();
        os.set("clock", LuaFunction.of(args -> shared.clock()));
        globals.set("os", os);
        LuaTable redis = RedisLibrary.forRunning(server.log(), RedisVersion.toldBy(server.settings()));
        redis.set("call", LuaFunction.ofHost(args -> calls(args).call(args)));
        redis.set("pcall", LuaFunction.ofHost(args -> calls(args).protectedCall(args)));
        redis.set("setresp", LuaFunction.of(args -> calls(args).setProtocol(args)));
        redis.set("acl_check_cmd", LuaFunction.ofHost(args -> calls(args).mayRun(args)));
        if (kind == ScriptKind.SCRIPT) {
            RedisLibrary.addForScripts(redis);
            globals.set(KEYS, false);
            globals.set(ARGV, false);
        }
        globals.set("redis", redis);
        globals.set(ServerLibrary.NAME, ServerLibrary.from(redis));
        refuseUnknownNames(globals);
        Libraries.protect(lua, globals);
        stringMetatable = Objects.requireNonNull(lua.stringMetatable());
    }

    static Sandbox forScripts(ServerState server) {
        return new Sandbox(server, ScriptKind.SCRIPT);
    }

    static Sandbox forFunctions(ServerState server) {
        return server.states().get(FOR_FUNCTIONS);
    }

    /** Makes reads of missing globals fail, because they are mostly misspelt. */
    static void refuseUnknownNames(LuaTable globals) {
        LuaTable metatable = new LuaTable();
        metatable.set("__index", LuaFunction.of(args -> {
            Object name = args.get(2);
            throw new LuaError(
                    name instanceof LuaString || name instanceof Double
                            ? "Script attempted to access nonexistent global variable '" + Values.describe(name) + "'"
                            : "Second argument to luaProtectedTableError must be a string or number");
        }));
        globals.setMetatable(metatable);
    }

    LuaTable globals() {
        return globals;
    }

    /** Returns a new state for code that runs here. Any thread. */
    LuaState newState(Budget budget) {
        LuaState lua = new LuaState(
                budget,
                server.process().scriptStackBytes(),
                task -> server.process().startThread(task));
        lua.setStringMetatable(stringMetatable);
        return lua;
    }

    /** Sets the globals {@code KEYS} and {@code ARGV}. Only for scripts. */
    void show(Object keys, Object arguments) {
        globals.replaceByHost(KEYS, keys);
        globals.replaceByHost(ARGV, arguments);
    }

    private static RedisCalls calls(Arguments args) {
        return (RedisCalls) Objects.requireNonNull(args.lua().host());
    }
}
