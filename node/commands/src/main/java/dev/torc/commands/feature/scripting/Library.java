package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.script.interpreter.Chunk;
import dev.torc.script.syntax.FunctionBody;
import dev.torc.script.value.Arguments;
import dev.torc.script.value.Budget;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.ScriptStopped;
import dev.torc.script.value.Values;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A library whose script has run.
 *
 * @param source the script as it was sent, with one character for each byte
 * @param functions the functions that the script has registered
 */
record Library(String name, String source, Map<String, Function> functions) {

    private static final Pattern NAME = Pattern.compile("\\w+", Pattern.UNICODE_CASE);
    private static final String WRONG_NAME =
            "Library names can only contain letters, numbers, or underscores(_) and must be at least one character long";

    /**
     * Loads a library. Until its script ends, it sees little more than {@code redis.register_function}.
     *
     * @throws CommandException if the library is invalid
     */
    static Library load(String source, ServerState server, Budget budget) {
        Sandbox sandbox = Sandbox.forFunctions(server);
        Shebang shebang = shebang(source);
        String name = nameIn(shebang);
        Map<String, Function> functions = new LinkedHashMap<>();
        LuaTable redis = RedisLibrary.forLoading(server.log(), RedisVersion.toldBy(server.settings()));
        LuaTable whileLoading = new LuaTable();
        boolean[] loaded = {false};
        redis.set("register_function", LuaFunction.of(args -> {
            if (loaded[0]) {
                throw CommandError.of("ERR redis.register_function can only be called on FUNCTION LOAD command");
            }
            return register(args, functions);
        }));
        whileLoading.set(ServerLibrary.NAME, sealed(ServerLibrary.from(redis)));
        whileLoading.set("redis", sealed(redis));
        Sandbox.refuseUnknownNames(whileLoading);
        LuaTable environment = new LuaTable();
        environment.setMetatable(lookingUpIn(whileLoading));
        environment.makeReadOnly();
        AtomicReference<FunctionBody> tree = new AtomicReference<>();
        run(compile(shebang.body(), tree::set), sandbox.newState(budget), environment);
        loaded[0] = true;
        if (functions.isEmpty()) {
            throw new CommandException("ERR No functions registered");
        }
        environment.setMetatable(lookingUpIn(sandbox.globals()));
        findKeyUse(Objects.requireNonNull(tree.get()), functions, server);
        return new Library(name, source, functions);
    }

    /** Marks the functions that need only the locks of their keys, and foresees the commands of the others. */
    private static void findKeyUse(FunctionBody text, Map<String, Function> functions, ServerState server) {
        try {
            KeyUse keys = new KeyUse(server.commands(), text);
            ForeseenCommands foreseen = new ForeseenCommands(server.commands(), text);
            functions.replaceAll((_, function) -> {
                int id = Chunk.idOf(function.body());
                return keys.functionKeepsToKeys(id)
                        ? function.keepingToKeys()
                        : function.foreseeing(foreseen.ofFunction(id));
            });
        } catch (StackOverflowError _) {
            // The text is nested too deeply to tell, so the remaining functions lock all partitions.
        }
    }

    /**
     * Returns the name that a library gives itself.
     *
     * @throws CommandException if it has none
     */
    static String nameIn(String source) {
        return nameIn(shebang(source));
    }

    private static Shebang shebang(String source) {
        LuaString text = LuaString.of(source);
        if (!Shebang.isIn(text)) {
            throw new CommandException("ERR Missing library metadata");
        }
        return Shebang.of(text, "ERR Invalid library metadata", "ERR Invalid library metadata");
    }

    private static LuaTable lookingUpIn(LuaTable globals) {
        LuaTable metatable = new LuaTable();
        metatable.set("__index", globals);
        metatable.makeReadOnly();
        return metatable;
    }

    private static LuaTable sealed(LuaTable library) {
        Sandbox.refuseUnknownNames(library);
        library.makeReadOnly();
        return library;
    }

    private static Chunk compile(LuaString body, Consumer<FunctionBody> inspect) {
        try {
            return Chunk.compile(ScriptKind.FUNCTION.chunkName(), body, inspect);
        } catch (LuaError e) {
            throw new CommandException("ERR Error compiling function: " + e.getMessage());
        }
    }

    private static void run(Chunk chunk, LuaState lua, LuaTable environment) {
        try {
            lua.call(chunk.function(environment));
        } catch (LuaError e) {
            Object text = e.value() instanceof LuaTable table ? table.get(ReplyReader.ERROR) : null;
            throw new CommandException(
                    "ERR Error registering functions: " + (text == null ? "ERR " + e.getMessage() : text));
        } catch (ScriptStopped | StackOverflowError e) {
            throw new CommandException("ERR Error registering functions: " + e.getMessage());
        }
    }

    /** Returns the library's name from its first line. */
    private static String nameIn(Shebang shebang) {
        String engine = shebang.engine().substring(2);
        String name = null;
        for (String option : shebang.options()) {
            if (!option.regionMatches(true, 0, "name=", 0, "name=".length())) {
                throw new CommandException("ERR Invalid metadata value given: " + option);
            }
            if (name != null) {
                throw new CommandException("ERR Invalid metadata value, name argument was given multiple times");
            }
            name = option.substring("name=".length());
        }
        if (name == null) {
            throw new CommandException("ERR Library name was not given");
        }
        if (!isName(name)) {
            throw new CommandException("ERR " + WRONG_NAME);
        }
        if (!engine.equalsIgnoreCase("lua")) {
            throw new CommandException("ERR Engine '" + engine + "' not found");
        }
        return name;
    }

    private static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    // ---- redis.register_function

    private static Object register(Arguments args, Map<String, Function> functions) {
        Function function = args.count() == 1 ? named(args) : positional(args);
        if (!isName(function.name())) {
            throw CommandError.of("ERR " + WRONG_NAME);
        }
        if (functions.putIfAbsent(function.name(), function) != null) {
            throw CommandError.of("ERR Function already exists in the library");
        }
        return LuaFunction.NONE;
    }

    private static Function positional(Arguments args) {
        if (args.count() != 2) {
            throw CommandError.of("ERR wrong number of arguments to redis.register_function");
        }
        LuaString name = text(args.get(1));
        if (name == null) {
            throw CommandError.of("ERR first argument to redis.register_function must be a string");
        }
        if (!(args.get(2) instanceof LuaFunction body)) {
            throw CommandError.of("ERR second argument to redis.register_function must be a function");
        }
        return new Function(name.toString(), args.lua(), body, null, ScriptFlag.none());
    }

    private static Function named(Arguments args) {
        if (!(args.get(1) instanceof LuaTable table)) {
            throw CommandError.of("ERR calling redis.register_function with a single argument is only applicable to Lua"
                    + " table (representing named arguments).");
        }
        LuaString name = null;
        LuaFunction body = null;
        LuaString description = null;
        var flags = ScriptFlag.none();
        for (int i = table.first(); i >= 0; i = table.after(i)) {
            Object value = table.valueAt(i);
            switch (String.valueOf(table.keyAt(i)).toLowerCase(Locale.ROOT)) {
                case "function_name" -> name = string(value, "function_name");
                case "description" -> description = string(value, "description");
                case "callback" -> {
                    if (!(value instanceof LuaFunction function)) {
                        throw CommandError.of(
                                "ERR callback argument given to redis.register_function must be a function");
                    }
                    body = function;
                }
                case "flags" -> {
                    if (!(value instanceof LuaTable names)) {
                        throw CommandError.of("ERR flags argument to redis.register_function must be a table"
                                + " representing function flags");
                    }
                    addFlags(names, flags);
                }
                default -> throw CommandError.of("ERR unknown argument given to redis.register_function");
            }
        }
        if (name == null) {
            throw CommandError.of("ERR redis.register_function must get a function name argument");
        }
        if (body == null) {
            throw CommandError.of("ERR redis.register_function must get a callback argument");
        }
        return new Function(
                name.toString(), args.lua(), body, description == null ? null : description.toString(), flags);
    }

    private static LuaString string(@Nullable Object value, String argument) {
        LuaString text = text(value);
        if (text != null) {
            return text;
        }
        throw CommandError.of("ERR " + argument + " argument given to redis.register_function must be a string");
    }

    /** Returns a string or the text of a number, and null for other values. */
    private static @Nullable LuaString text(@Nullable Object value) {
        return value instanceof Double number ? Values.textOf(number) : value instanceof LuaString text ? text : null;
    }

    private static void addFlags(LuaTable names, Set<ScriptFlag> to) {
        for (int i = 1; i <= names.length(); i++) {
            ScriptFlag flag = names.get(i) instanceof LuaString name
                    ? ScriptFlag.of(name.toString().toLowerCase(Locale.ROOT))
                    : null;
            if (flag == null) {
                throw CommandError.of("ERR unknown flag given");
            }
            to.add(flag);
        }
    }
}
