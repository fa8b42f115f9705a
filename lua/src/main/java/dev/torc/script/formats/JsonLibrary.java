package dev.torc.script.formats;

import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.LuaUserdata;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/** The library {@code cjson}, which converts Lua's values to JSON and back. */
public final class JsonLibrary {
    /** Stands for JSON's null in a table, because an entry with Lua's nil does not exist. */
    static final LuaUserdata NULL = new LuaUserdata("(nil)");

    private static final LuaString IS_LIST = LuaString.of("__is_cjson_array");

    private final JsonSettings settings;

    private JsonLibrary(JsonSettings settings) {
        this.settings = settings;
    }

    public static LuaTable create(JsonSettings settings) {
        return new JsonLibrary(settings).functions();
    }

    /** Makes a table one that is written as a list, whatever it contains. */
    static void markAsList(LuaState lua, LuaTable table) {
        LuaTable metatable = new LuaTable(lua, 0, 1);
        metatable.set(IS_LIST, true);
        metatable.makeReadOnly();
        table.setMetatable(metatable);
    }

    static boolean isMarkedAsList(LuaTable table) {
        LuaTable metatable = table.metatable();
        return metatable != null && Values.isTrue(metatable.get(IS_LIST));
    }

    private LuaTable functions() {
        LuaTable library = new LuaTable();
        library.set("_NAME", LuaString.of("cjson"));
        library.set("_VERSION", LuaString.of("2.1.0"));
        library.set("null", NULL);
        library.define("new", args -> create(new JsonSettings()));
        library.define("encode", args -> {
            requireOne(args);
            return new JsonWriter(args.lua(), view(args)).write(args.get(1));
        });
        library.define("decode", args -> {
            requireOne(args);
            return new JsonReader(args.lua(), view(args), args.string(1)).read();
        });
        library.set("encode_sparse_array", setter(3, this::sparse));
        library.set("encode_max_depth", number(JsonSetting.ENCODE_DEPTH_MAX, Integer.MAX_VALUE));
        library.set("decode_max_depth", number(JsonSetting.DECODE_DEPTH_MAX, Integer.MAX_VALUE));
        library.set("encode_number_precision", number(JsonSetting.DIGITS, 14));
        library.set("encode_keep_buffer", truth(JsonSetting.KEEPS_BUFFER));
        library.set("decode_invalid_numbers", truth(JsonSetting.READS_INVALID));
        library.set("decode_array_with_array_mt", truth(JsonSetting.MARKS_LISTS));
        library.set("encode_invalid_numbers", setter(1, this::writesInvalid));
        return library;
    }

    private JsonSettings.View view(Arguments args) {
        return args.lua().view(settings);
    }

    private static void requireOne(Arguments args) {
        if (args.count() != 1) {
            throw args.wrong(1, "expected 1 argument");
        }
    }

    // ---- settings: each function sets those that it is given, and returns all of its own

    private static LuaFunction setter(int argumentsMax, LuaFunction.Body body) {
        return LuaFunction.of(args -> {
            if (args.count() > argumentsMax) {
                throw args.wrong(argumentsMax + 1, "found too many arguments");
            }
            return body.call(args);
        });
    }

    private LuaFunction number(JsonSetting setting, int max) {
        return setter(1, args -> number(args, 1, setting, 1, max));
    }

    private LuaFunction truth(JsonSetting setting) {
        return setter(1, args -> truth(args, setting));
    }

    private @Nullable Object[] sparse(Arguments args) {
        return LuaFunction.values(
                truth(args, JsonSetting.SPARSE_AS_OBJECT),
                number(args, 2, JsonSetting.SPARSE_RATIO, 0, Integer.MAX_VALUE),
                number(args, 3, JsonSetting.SPARSE_SAFE, 0, Integer.MAX_VALUE));
    }

    private Object writesInvalid(Arguments args) {
        JsonSettings.View view = view(args);
        if (args.get(1) instanceof LuaString text && text.toString().equals("null")) {
            view.set(JsonSetting.WRITES_INVALID, JsonSetting.AS_NULL);
        } else {
            truth(args, JsonSetting.WRITES_INVALID);
        }
        int value = view.get(JsonSetting.WRITES_INVALID);
        return value == JsonSetting.AS_NULL ? LuaString.of("null") : Boolean.valueOf(value != 0);
    }

    private boolean truth(Arguments args, JsonSetting setting) {
        if (args.has(1)) {
            view(args).set(setting, isOn(args) ? 1 : 0);
        }
        return view(args).isOn(setting);
    }

    private static boolean isOn(Arguments args) {
        if (args.get(1) instanceof Boolean truth) {
            return truth;
        }
        String text = args.string(1).toString();
        return switch (text) {
            case "on", "true" -> true;
            case "off", "false" -> false;
            default -> throw args.wrong(1, "invalid option '" + text + "'");
        };
    }

    private Double number(Arguments args, int index, JsonSetting setting, int min, int max) {
        if (args.has(index)) {
            long value = Values.toLong(args.number(index));
            if (value < min || value > max) {
                throw args.wrong(index, "expected integer between " + min + " and " + max);
            }
            view(args).set(setting, (int) value);
        }
        return LuaNumber.of(view(args).get(setting));
    }
}
