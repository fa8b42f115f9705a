package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Reply;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.ScriptStopped;
import dev.torc.script.value.Values;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs scripts and functions for the clients of one event loop, one at a time. */
final class ScriptMachine {
    private static final StateKey<Call, ScriptMachine> KEY = new StateKey<>(ScriptMachine::new);

    private final Call call;
    private final ScriptRun run;
    private final RedisCalls calls;
    private final Sandbox scripts;
    private final LuaState luaOfScripts;

    /** The state for functions that keep to their keys. Any other function runs in the state of its library. */
    private final LuaState luaOfFunctions;

    private ScriptMachine(Call call) {
        this.call = call;
        RunningScripts all = RunningScripts.of(call.server());
        this.run = new ScriptRun(call, all);
        this.calls = new RedisCalls(call, run);
        this.scripts = Sandbox.forScripts(call.server());
        this.luaOfScripts = scripts.newState(run);
        this.luaOfFunctions = Sandbox.forFunctions(call.server()).newState(run);
        luaOfScripts.host(calls);
        luaOfFunctions.host(calls);
        luaOfFunctions.shareTables();
        all.add(run);
    }

    static ScriptMachine of(Call call) {
        return call.states().get(KEY);
    }

    /** @throws CommandException if the library is invalid */
    Library load(String source) {
        return run.load(() -> Library.load(source, call.server(), run));
    }

    /** Runs a script with the call's keys and arguments, and replies with its result. */
    void run(Script script) {
        try {
            LuaFunction body = script.chunk().function(scripts.globals());
            run(ScriptKind.SCRIPT, script.sha1(), script.flags(), script.foreseen(), luaOfScripts, body);
        } finally {
            scripts.show(false, false); // each event loop would keep its last arguments
        }
    }

    /**
     * Calls a function with the call's keys and arguments, and replies with its result. All partitions are locked,
     * unless it keeps to its keys.
     */
    void run(Function function) {
        LuaState lua = luaOfFunctions;
        if (!function.keepsToKeys()) {
            lua = function.lua();
            lua.limitBy(run);
            lua.host(calls);
        }
        run(ScriptKind.FUNCTION, function.name(), function.flags(), function.foreseen(), lua, function.body());
    }

    private void run(
            ScriptKind kind,
            String name,
            @Nullable Set<ScriptFlag> flags,
            List<CommandSpec> foreseen,
            LuaState lua,
            LuaFunction body) {
        String refusal = call.inner().begin(flags, foreseen);
        if (refusal != null) {
            call.reply().error(refusal);
            return;
        }
        Reply reply = call.reply();
        long before = reply.mark();
        calls.begin(lua);
        run.begin(kind, name);
        String failure = null;
        try {
            Object result = resultOf(kind, name, lua, body);
            new ReplyWriter(call, calls.isResp3(), lua).write(result);
        } catch (ScriptStopped e) {
            failure = e.getMessage();
        } catch (OutOfMemoryError e) {
            failure = "ERR the script needs more memory than the server has";
        } catch (StackOverflowError e) {
            failure = "ERR stack overflow";
        } finally {
            run.end();
            calls.end();
        }
        if (failure != null) {
            reply.truncate(before);
            reply.error(failure + place(name, kind.chunkName(), 1));
        }
    }

    private @Nullable Object resultOf(ScriptKind kind, String name, LuaState lua, LuaFunction body) {
        try {
            int keyCount = (int) call.integer(2);
            LuaTable keys = words(lua, 3, keyCount);
            LuaTable arguments = words(lua, 3 + keyCount, call.count() - 3 - keyCount);
            if (kind == ScriptKind.FUNCTION) {
                return LuaFunction.first(lua.call(body, keys, arguments));
            }
            scripts.show(keys, arguments);
            return LuaFunction.first(lua.call(body));
        } catch (LuaError e) {
            return failure(e, name);
        }
    }

    private LuaTable words(LuaState lua, int first, int count) {
        LuaTable list = new LuaTable(lua, count, 0);
        for (int i = 0; i < count; i++) {
            lua.allocate(call.length(first + i));
            list.set(i + 1, LuaString.wrap(Memory.toArray(call.address(first + i), call.length(first + i))));
        }
        return list;
    }

    /** Returns the result of a script that has ended with an error. */
    private static LuaTable failure(LuaError error, String name) {
        LuaTable result = new LuaTable();
        String text = "ERR " + Values.describe(error.value());
        if (error.value() instanceof LuaTable table) {
            Object given = table.get(ReplyReader.ERROR);
            text = given instanceof LuaString || given instanceof Double ? Values.describe(given) : "ERR unknown error";
            result.set(ReplyReader.COUNTED, table.get(ReplyReader.COUNTED));
        }
        String source = error.source();
        String place = source == null ? " script: " + name : place(name, source, error.line());
        result.set(ReplyReader.ERROR, LuaString.of(ReplyWriter.upToNul(text) + place));
        return result;
    }

    private static String place(String name, String source, int line) {
        return " script: " + name + ", on @" + source + ":" + line + ".";
    }
}
