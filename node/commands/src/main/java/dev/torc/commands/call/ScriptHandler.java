package dev.torc.commands.call;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles a command that runs other commands through {@link Call#inner}. The two questions come before the command
 * runs, without locks, also when MULTI has queued it. They must not reply.
 */
public interface ScriptHandler extends CommandHandler {
    /** Whether the call's script may use keys that its arguments do not name. Then all partitions are locked. */
    boolean usesAnyKey(Call call);

    /** Returns the flags that the call's script declares, or null if it has no declaration or does not exist. */
    @Nullable Set<ScriptFlag> flags(Call call);

    /** Whether the call's script declares no flags, and may write. */
    default boolean writesUndeclared(Call call) {
        return false;
    }
}
