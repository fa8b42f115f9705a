package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;

/**
 * Valkey's library {@code server}: all of {@code redis}, and Valkey's constants. It is a table of its own, so that
 * {@code redis} stays as Redis has it.
 */
final class ServerLibrary {
    static final String NAME = "server";

    /** The version of Valkey whose commands Torc has. */
    private static final String VERSION = "9.1.0";

    private ServerLibrary() {}

    /** @param redis the complete library {@code redis} */
    static LuaTable from(LuaTable redis) {
        LuaTable server = new LuaTable();
        for (int i = redis.first(); i >= 0; i = redis.after(i)) {
            server.set((LuaString) redis.keyAt(i), redis.valueAt(i));
        }
        server.set("SERVER_NAME", LuaString.of("valkey"));
        server.set("VALKEY_VERSION", LuaString.of(VERSION));
        server.set("VALKEY_VERSION_NUM", LuaNumber.of(RedisVersion.number(VERSION)));
        return server;
    }
}
