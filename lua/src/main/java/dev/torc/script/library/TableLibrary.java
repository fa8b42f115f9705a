package dev.torc.script.library;

import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/** The library {@code table}. */
final class TableLibrary {
    private TableLibrary() {}

    static LuaTable create() {
        LuaTable library = new LuaTable();
        library.define("concat", TableLibrary::concat);
        library.define("foreach", TableLibrary::forEach);
        library.define("foreachi", TableLibrary::forEachItem);
        library.define("getn", args -> LuaNumber.of(args.table(1).length()));
        library.define("insert", TableLibrary::insert);
        library.define("maxn", TableLibrary::largestKey);
        library.define("remove", TableLibrary::remove);
        library.define("setn", args -> {
            args.table(1);
            throw new LuaError("'setn' is obsolete");
        });
        library.define("sort", Sort::sort);
        return library;
    }

    private static Object concat(Arguments args) {
        LuaString separator = args.string(2, LuaString.EMPTY);
        LuaTable table = args.table(1);
        int first = args.smallInteger(3, 1);
        int last = args.has(4) ? args.smallInteger(4) : table.length();
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        for (long i = first; i <= last; i++) {
            Object value = table.get((int) i);
            LuaString text = switch (value) {
                case LuaString string -> string;
                case Double number -> Values.textOf(number);
                case null, default ->
                    throw new LuaError(
                            "invalid value (" + Values.typeName(value) + ") at index " + i + " in table for 'concat'");
            };
            args.lua().allocate(text.length() + (long) separator.length());
            args.lua().step();
            result.writeBytes(text.bytes());
            if (i < last) {
                result.writeBytes(separator.bytes());
            }
        }
        args.lua().allocate(result.size());
        return LuaString.wrap(result.toByteArray());
    }

    private static @Nullable Object forEach(Arguments args) {
        LuaTable table = args.table(1);
        LuaFunction function = args.function(2);
        int position = table.first();
        while (position >= 0) {
            Object key = table.keyAt(position);
            Object result = LuaFunction.first(args.lua().call(function, key, table.valueAt(position)));
            if (result != null) {
                return result;
            }
            position = table.after(position, key);
        }
        return LuaFunction.NONE;
    }

    private static @Nullable Object forEachItem(Arguments args) {
        LuaTable table = args.table(1);
        int length = table.length();
        LuaFunction function = args.function(2);
        for (int i = 1; i <= length; i++) {
            Object result = LuaFunction.first(args.lua().call(function, LuaNumber.of(i), table.get(i)));
            if (result != null) {
                return result;
            }
        }
        return LuaFunction.NONE;
    }

    private static Object insert(Arguments args) {
        LuaTable table = args.table(1);
        int end = table.length() + 1;
        switch (args.count()) {
            case 2 -> table.set(end, args.get(2));
            case 3 -> {
                int position = args.smallInteger(2);
                for (int i = Math.max(end, position); i > position; i--) {
                    args.lua().step();
                    table.set(i, table.get(i - 1));
                }
                table.set(position, args.get(3));
            }
            default -> throw new LuaError("wrong number of arguments to 'insert'");
        }
        return LuaFunction.NONE;
    }

    private static Object largestKey(Arguments args) {
        LuaTable table = args.table(1);
        double largest = 0;
        for (int i = table.first(); i >= 0; i = table.after(i)) {
            if (table.keyAt(i) instanceof Double number && number > largest) {
                largest = number;
            }
        }
        return LuaNumber.of(largest);
    }

    private static @Nullable Object remove(Arguments args) {
        LuaTable table = args.table(1);
        int end = table.length();
        int position = args.smallInteger(2, end);
        if (position < 1 || position > end) {
            return LuaFunction.NONE;
        }
        Object removed = table.get(position);
        for (int i = position; i < end; i++) {
            args.lua().step();
            table.set(i, table.get(i + 1));
        }
        table.set(end, null);
        return removed;
    }
}
