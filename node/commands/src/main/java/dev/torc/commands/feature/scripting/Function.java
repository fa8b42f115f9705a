package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.ScriptFlag;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A function that a library has registered.
 *
 * @param lua the state of its library, in which the body runs
 * @param description null if there is none
 */
record Function(
        String name,
        LuaState lua,
        LuaFunction body,
        @Nullable String description,
        Set<ScriptFlag> flags) {}
