package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import dev.torc.text.Digests;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The library {@code redis} with everything except calls of commands. */
final class RedisLibrary {
    private static final int LOG_LEVEL_MAX = 3;
    private static final int LOG_BYTES_MAX = 16 << 10;

    private RedisLibrary() {}

    /** Returns the part that a library may use while it is loaded: constants and {@code redis.log}. */
    static LuaTable forLoading(Logger log, String version) {
        LuaTable redis = new LuaTable();
        redis.set("log", LuaFunction.ofHost(args -> log(args, log)));
        String[] levels = {"LOG_DEBUG", "LOG_VERBOSE", "LOG_NOTICE", "LOG_WARNING"};
        for (int i = 0; i < levels.length; i++) {
            redis.set(levels[i], LuaNumber.of(i));
        }
        redis.set("REDIS_VERSION", LuaString.of(version));
        redis.set("REDIS_VERSION_NUM", LuaNumber.of(RedisVersion.number(version)));
        return redis;
    }

    /** Returns the part that scripts and functions may use when they run. */
    static LuaTable forRunning(Logger log, String version) {
        LuaTable redis = forLoading(log, version);
        redis.set("REPL_NONE", LuaNumber.of(0));
        redis.set("REPL_AOF", LuaNumber.of(1));
        redis.set("REPL_SLAVE", LuaNumber.of(2));
        redis.set("REPL_REPLICA", LuaNumber.of(2));
        redis.set("REPL_ALL", LuaNumber.of(3));
        redis.set("set_repl", LuaFunction.of(RedisLibrary::setReplication));
        redis.set("sha1hex", LuaFunction.of(args -> {
            if (args.count() != 1) {
                throw CommandError.of("ERR wrong number of arguments");
            }
            boolean isText = args.get(1) instanceof LuaString || args.get(1) instanceof Double;
            LuaString text = isText ? args.string(1) : LuaString.EMPTY;
            return LuaString.of(Digests.hex("SHA-1", text.bytes()));
        }));
        redis.set("error_reply", reply("err", RedisLibrary::errorText));
        redis.set("status_reply", reply("ok", text -> text));
        return redis;
    }

    /** Adds functions that only scripts have. They exist for old scripts and do nothing. */
    static void addForScripts(LuaTable redis) {
        redis.set("replicate_commands", LuaFunction.of(args -> true));
        redis.set("breakpoint", LuaFunction.of(args -> false));
        redis.set("debug", LuaFunction.of(args -> LuaFunction.NONE));
    }

    private static LuaFunction reply(String field, UnaryOperator<String> text) {
        return LuaFunction.of(args -> {
            LuaTable reply = new LuaTable(args.lua(), 0, 1);
            if (args.count() == 1 && args.get(1) instanceof LuaString given) {
                args.lua().allocate(given.length());
                reply.set(field, LuaString.of(text.apply(given.toString())));
            } else {
                reply.set("err", LuaString.of("ERR wrong number or type of arguments"));
            }
            return reply;
        });
    }

    /** Returns an error text with a code. If the text is a single word, it has none, and gets ERR. */
    private static String errorText(String given) {
        String text = given.startsWith("-") ? given.substring(1) : given;
        return text.indexOf(' ') < 0 ? "ERR " + text : text;
    }

    /** Returns the first argument as a whole number, or 0 if it is not a number. */
    static int numberOrZero(Arguments args) {
        return number(args.get(1)) == null ? 0 : args.smallInteger(1);
    }

    private static @Nullable Double number(@Nullable Object value) {
        return value instanceof LuaString text ? Values.parse(text) : value instanceof Double number ? number : null;
    }

    private static Object log(Arguments args, Logger log) {
        if (args.count() < 2) {
            throw CommandError.of("ERR redis.log() requires two arguments or more.");
        }
        Double level = number(args.get(1));
        if (level == null) {
            throw CommandError.of("ERR First argument must be a number (log level).");
        }
        if (level < 0 || level > LOG_LEVEL_MAX) {
            throw CommandError.of("ERR Invalid log level.");
        }
        StringBuilder text = new StringBuilder();
        for (int i = 2; i <= args.count() && text.length() < LOG_BYTES_MAX; i++) {
            Object word = args.get(i) instanceof LuaString given
                    ? given.slice(0, Math.min(given.length(), LOG_BYTES_MAX))
                    : args.get(i);
            text.append(i == 2 ? "" : " ").append(Values.describe(word));
        }
        if (text.length() >= LOG_BYTES_MAX) {
            text.replace(LOG_BYTES_MAX, text.length(), "...");
        }
        switch ((int) (double) level) {
            case 0 -> log.trace("{}", text);
            case 1 -> log.debug("{}", text);
            case 2 -> log.info("{}", text);
            default -> log.warn("{}", text);
        }
        return LuaFunction.NONE;
    }

    /**
     * Checks the argument of {@code redis.set_repl} and ignores it. Torc always sends all effects to replicas and
     * files.
     */
    private static Object setReplication(Arguments args) {
        if (args.count() != 1) {
            throw CommandError.of("ERR redis.set_repl() requires one argument.");
        }
        if ((numberOrZero(args) & ~3) != 0) {
            throw CommandError.of("ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        return LuaFunction.NONE;
    }
}
