package dev.torc.commands.feature.scripting;

import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;

/**
 * An error reply as a Lua error. Its value is a table whose field {@code err} contains the text, which begins with the
 * error's code.
 */
final class CommandError extends LuaError {
    CommandError(LuaTable reply) {
        super(reply, 0);
    }

    static CommandError of(String text) {
        LuaTable reply = new LuaTable();
        reply.set(ReplyReader.ERROR, LuaString.of(text));
        return new CommandError(reply);
    }
}
