package dev.torc.script.library;

import dev.torc.script.value.Arguments;
import dev.torc.script.value.Coroutine;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The library {@code coroutine}. */
final class CoroutineLibrary {
    private CoroutineLibrary() {}

    static LuaTable create() {
        LuaTable library = new LuaTable();
        library.define("create", CoroutineLibrary::create);
        library.define("resume", args -> {
            Coroutine coroutine = coroutine(args);
            if (coroutine.status() != Coroutine.Status.SUSPENDED) {
                return LuaFunction.values(false, refusal(coroutine));
            }
            try {
                return LuaFunction.prepend(true, coroutine.resume(args.from(2)));
            } catch (LuaError error) {
                return LuaFunction.values(false, error.value());
            }
        });
        library.define("running", args -> args.lua().current());
        library.define("status", args -> LuaString.of(name(coroutine(args))));
        library.define("wrap", args -> {
            Coroutine coroutine = create(args);
            return LuaFunction.of(call -> resume(coroutine, call));
        });
        library.define("yield", args -> {
            Coroutine current = args.lua().current();
            if (current == null) {
                throw Coroutine.cannotYield();
            }
            return current.suspend(args.from(1));
        });
        return library;
    }

    private static Coroutine create(Arguments args) {
        if (!(args.get(1) instanceof LuaFunction function) || function.isJava()) {
            throw args.wrong(1, "Lua function expected");
        }
        return new Coroutine(args.lua(), function);
    }

    private static Coroutine coroutine(Arguments args) {
        if (args.get(1) instanceof Coroutine coroutine) {
            return coroutine;
        }
        throw args.wrong(1, "coroutine expected");
    }

    private static @Nullable Object resume(Coroutine coroutine, Arguments args) {
        if (coroutine.status() != Coroutine.Status.SUSPENDED) {
            throw new LuaError(refusal(coroutine), 1);
        }
        try {
            return coroutine.resume(args.from(1));
        } catch (LuaError error) {
            Object value = error.value();
            throw new LuaError(value instanceof Double number ? Values.textOf(number) : value, 1);
        }
    }

    private static LuaString refusal(Coroutine coroutine) {
        return LuaString.of("cannot resume " + name(coroutine) + " coroutine");
    }

    private static String name(Coroutine coroutine) {
        return coroutine.status().name().toLowerCase(Locale.ROOT);
    }
}
