package dev.torc.script.interpreter;

import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaTable;

/**
 * The functions behind {@code pairs} and {@code ipairs}. A {@code for} loop recognizes them and walks through the table
 * itself.
 */
public final class Iteration {
    /** Lua's {@code next}. */
    public static final LuaFunction NEXT = LuaFunction.of(args -> {
        LuaTable table = args.table(1);
        int before = table.positionOf(args.get(2));
        int position = table.after(before);
        args.lua().stepOver(Math.abs(position - before));
        return position < 0 ? null : LuaFunction.values(table.keyAt(position), table.valueAt(position));
    });

    /** The first result of {@code ipairs}. */
    public static final LuaFunction NEXT_ITEM = LuaFunction.of(args -> {
        LuaTable table = args.table(1);
        int index = args.smallInteger(2) + 1;
        Object value = table.get(index);
        return value == null ? LuaFunction.NONE : LuaFunction.values(LuaNumber.of(index), value);
    });

    private Iteration() {}
}
