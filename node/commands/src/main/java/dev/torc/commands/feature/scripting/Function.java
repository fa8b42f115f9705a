package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A function that a library has registered.
 *
 * @param lua the state of its library, in which the body runs unless it keeps to its keys
 * @param description null if there is none
 * @param keepsToKeys whether its text shows that it uses only its declared keys, and no variable that changes
 * @param foreseen see {@link ForeseenCommands}
 */
record Function(
        String name,
        LuaState lua,
        LuaFunction body,
        @Nullable String description,
        Set<ScriptFlag> flags,
        boolean keepsToKeys,
        List<CommandSpec> foreseen) {
    Function(String name, LuaState lua, LuaFunction body, @Nullable String description, Set<ScriptFlag> flags) {
        this(name, lua, body, description, flags, false, List.of());
    }

    Function foreseeing(List<CommandSpec> commands) {
        return new Function(name, lua, body, description, flags, keepsToKeys, commands);
    }

    Function keepingToKeys() {
        return new Function(name, lua, body, description, flags, true, foreseen);
    }
}
