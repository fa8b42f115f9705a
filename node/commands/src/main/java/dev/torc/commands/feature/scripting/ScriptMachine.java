package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Reply;
import dev.torc.script.formats.BitLibrary;
import dev.torc.script.formats.JsonLibrary;
import dev.torc.script.formats.MessagePackLibrary;
import dev.torc.script.formats.StructLibrary;
import dev.torc.script.library.Libraries;
import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.ScriptStopped;
import dev.torc.script.value.Values;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs scripts and functions for the clients of one event loop, one at a time. */
final class ScriptMachine {
    private static final StateKey<Call, ScriptMachine> KEY = new StateKey<>(ScriptMachine::new);

    private static final LuaString KEYS = LuaString.of("KEYS");
    private static final LuaString ARGV = LuaString.of("ARGV");

    /** Replies to a script's commands take memory from the clients' budget only if they are longer than this. */
    private static final int REPLY_BYTES = 16 << 10;

    private final Call call;
    private final ScriptRun run;
    private final LuaState lua;
    private final CommandWords words = new CommandWords();
    private final NativeBuffer replyMemory = NativeBuffer.permanent(REPLY_BYTES);
    private final LuaTable noWords = new LuaTable();

    /** The globals of scripts. {@link #functionGlobals} has those of functions. */
    private final LuaTable scriptGlobals;

    private final LuaTable functionGlobals;
    private @Nullable Output output;
    private @Nullable ReplyReader replies;
    private int protocol;

    private ScriptMachine(Call call) {
        this.call = call;
        ServerState server = call.server();
        this.run = new ScriptRun(call, RunningScripts.of(server));
        this.lua = new LuaState(
                run,
                server.process().scriptStackBytes(),
                task -> server.process().startThread(task));
        RunningScripts.of(server).add(run);
        this.scriptGlobals = globals(server, true);
        this.functionGlobals = globals(server, false);
    }

    static ScriptMachine of(Call call) {
        return call.states().get(KEY);
    }

    private LuaTable globals(ServerState server, boolean scripts) {
        LuaTable globals = Libraries.install(lua);
        globals.set("cjson", JsonLibrary.create());
        globals.set("cmsgpack", MessagePackLibrary.create());
        globals.set("struct", StructLibrary.create());
        globals.set("bit", BitLibrary.create());
        LuaTable redis = RedisLibrary.forRunning(server.log());
        redis.set("call", LuaFunction.ofHost(args -> raised(runCommand(args))));
        redis.set("pcall", LuaFunction.ofHost(this::caught));
        redis.set("setresp", LuaFunction.of(this::setProtocol));
        redis.set("acl_check_cmd", LuaFunction.ofHost(this::mayRun));
        if (scripts) {
            RedisLibrary.addForScripts(redis);
            globals.set(KEYS, noWords);
            globals.set(ARGV, noWords);
        }
        globals.set("redis", redis);
        refuseUnknownNames(globals);
        Libraries.protect(lua, globals);
        return globals;
    }

    /** Makes reads of missing globals fail, because they are mostly misspelt. */
    static void refuseUnknownNames(LuaTable globals) {
        LuaTable metatable = new LuaTable();
        metatable.set("__index", LuaFunction.of(args -> {
            throw new LuaError(
                    "Script attempted to access nonexistent global variable '" + Values.describe(args.get(2)) + "'");
        }));
        globals.setMetatable(metatable);
    }

    /** @throws ScriptException if the library is invalid */
    Library load(String source) {
        return run.load(
                () -> Library.load(source, lua, functionGlobals, call.server().log()));
    }

    // ---- a script

    /** Runs a script with the call's keys and arguments, and replies with its result. */
    void run(Script script) {
        run(ScriptKind.SCRIPT, script.sha1(), script.flags(), script.chunk().function(scriptGlobals));
    }

    /** Calls a function with the call's keys and arguments, and replies with its result. */
    void run(Function function) {
        run(ScriptKind.FUNCTION, function.name(), function.flags(), function.body());
    }

    private void run(ScriptKind kind, String name, @Nullable Set<ScriptFlag> flags, LuaFunction function) {
        String refusal = call.inner().begin(flags);
        if (refusal != null) {
            call.reply().error(refusal);
            return;
        }
        Client client = call.client();
        int db = client.db();
        Output own = new Output(client.connection().memory());
        output = own;
        replies = new ReplyReader(lua, own);
        protocol = 2;
        Reply reply = call.reply();
        long before = reply.mark();
        run.begin(kind, name);
        String failure = null;
        try {
            Object result = resultOf(kind, name, function);
            new ReplyWriter(reply, protocol == 3, lua).write(result);
        } catch (ScriptStopped e) {
            failure = e.getMessage();
        } catch (OutOfMemoryError e) {
            failure = "ERR the script needs more memory than the server has";
        } catch (StackOverflowError e) {
            failure = "ERR stack overflow";
        } finally {
            run.end();
            own.close();
            output = null;
            replies = null;
            client.db(db);
            scriptGlobals.replaceByHost(KEYS, noWords); // each event loop would keep its last arguments
            scriptGlobals.replaceByHost(ARGV, noWords);
        }
        if (failure != null) {
            reply.truncate(before);
            reply.error(failure + place(name, kind.chunkName(), 1));
        }
    }

    private @Nullable Object resultOf(ScriptKind kind, String name, LuaFunction function) {
        try {
            return LuaFunction.first(invoke(kind, function));
        } catch (LuaError e) {
            return failure(e, name);
        }
    }

    private @Nullable Object invoke(ScriptKind kind, LuaFunction function) {
        if (kind == ScriptKind.FUNCTION) {
            return lua.call(function, keys(), arguments());
        }
        scriptGlobals.replaceByHost(KEYS, keys());
        scriptGlobals.replaceByHost(ARGV, arguments());
        return lua.call(function);
    }

    private LuaTable keys() {
        return list(3, keyCount());
    }

    private LuaTable arguments() {
        int first = 3 + keyCount();
        return list(first, call.count() - first);
    }

    private int keyCount() {
        return (int) call.integer(2);
    }

    private LuaTable list(int first, int count) {
        LuaTable list = new LuaTable(lua, count, 0);
        for (int i = 0; i < count; i++) {
            lua.allocate(call.length(first + i));
            list.set(i + 1, LuaString.wrap(Memory.toArray(call.address(first + i), call.length(first + i))));
        }
        return list;
    }

    // ---- errors

    private LuaTable failure(LuaError error, String name) {
        Object value = error.value();
        Object given = value instanceof LuaTable table ? table.get(ReplyReader.ERROR) : null;
        String text = given instanceof LuaString known
                ? known.toString()
                : value instanceof LuaTable ? "ERR unknown error" : "ERR " + Values.describe(value);
        String source = error.source();
        return errorTable(text + (source == null ? " script: " + name : place(name, source, error.line())));
    }

    private static String place(String name, String source, int line) {
        return " script: " + name + ", on @" + source + ":" + line + ".";
    }

    private LuaTable errorTable(String text) {
        LuaTable table = new LuaTable();
        table.set(ReplyReader.ERROR, LuaString.of(text));
        return table;
    }

    // ---- commands

    private @Nullable Object runCommand(Arguments args) {
        lua.pollNow(); // the command before may have taken long
        Client client = call.client();
        Output to = Objects.requireNonNull(output);
        to.attach(replyMemory.address(), REPLY_BYTES);
        words.take(args, client.connection().memory());
        try {
            if (call.inner().run(words.addresses, words.lengths, words.count, to, protocol)) {
                run.wrote();
            }
        } finally {
            words.free();
        }
        return Objects.requireNonNull(replies).read(to);
    }

    /**
     * Handles a reply for {@code redis.call}: an error reply becomes an error, which ends the script unless it is
     * caught.
     */
    private static @Nullable Object raised(@Nullable Object reply) {
        if (reply instanceof LuaTable table && table.get(ReplyReader.ERROR) != null) {
            throw new CommandError(table);
        }
        return reply;
    }

    private @Nullable Object caught(Arguments args) {
        try {
            return runCommand(args);
        } catch (CommandError e) {
            return e.value();
        }
    }

    private Object setProtocol(Arguments args) {
        if (args.count() != 1) {
            throw CommandWords.error("ERR redis.setresp() requires one argument.");
        }
        long version = args.integer(1);
        if (version != 2 && version != 3) {
            throw CommandWords.error("ERR RESP version must be 2 or 3.");
        }
        protocol = (int) version;
        return LuaFunction.NONE;
    }

    private Object mayRun(Arguments args) {
        words.take(args, call.client().connection().memory());
        try {
            Boolean allowed = call.inner().permits(words.addresses, words.lengths, words.count);
            if (allowed == null) {
                throw CommandWords.error("ERR Invalid command passed to redis.acl_check_cmd()");
            }
            return allowed;
        } finally {
            words.free();
        }
    }
}
