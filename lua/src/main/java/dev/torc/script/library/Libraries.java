package dev.torc.script.library;

import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.RandomNumbers;
import org.jspecify.annotations.Nullable;

/** Lua's own functions and libraries as scripts see them. */
public final class Libraries {
    private Libraries() {}

    /**
     * Makes a table of globals with Lua's functions and libraries, and gives strings their methods. The host adds its
     * own libraries, and then calls {@link #protect}.
     */
    public static LuaTable install(LuaState lua, RandomNumbers random) {
        LuaTable globals = new LuaTable();
        BaseLibrary.addTo(globals);
        globals.set("string", StringLibrary.create(lua));
        globals.set("table", TableLibrary.create());
        globals.set("math", MathLibrary.create(random));
        globals.set("coroutine", CoroutineLibrary.create());
        return globals;
    }

    /**
     * Makes the globals and all tables in them read-only, as Redis does, and the metatable of strings. Each of their
     * tables and functions gets an address from its name. So no script can tell two such sets of globals apart.
     */
    public static void protect(LuaState lua, LuaTable globals) {
        protect("_G", globals);
        protect("strings", lua.stringMetatable());
    }

    private static void protect(String name, @Nullable Object value) {
        if (value instanceof LuaFunction function) {
            function.fixAddress(name);
        } else if (value instanceof LuaTable table && !table.isReadOnly()) {
            table.makeReadOnly();
            table.fixAddress(name);
            protect(name + "'s metatable", table.metatable());
            for (int i = table.first(); i >= 0; i = table.after(i)) {
                protect(name + "." + table.keyAt(i), table.valueAt(i));
            }
        }
    }
}
