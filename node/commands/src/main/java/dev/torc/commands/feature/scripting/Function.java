package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.ScriptFlag;
import dev.torc.script.value.LuaFunction;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A function that a library has registered.
 *
 * @param body runs only on the event loop that loaded the library
 * @param description null if there is none
 */
record Function(String name, LuaFunction body, @Nullable String description, Set<ScriptFlag> flags) {}
