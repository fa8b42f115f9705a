package dev.torc.commands.feature.scripting;

import dev.torc.script.value.Budget;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.ScriptStopped;

/**
 * Limits the script of a library while it registers its functions. It counts steps instead of time, so that a library
 * that one server has accepted also loads on a busy replica.
 */
final class LoadBudget implements Budget {
    private static final long STEPS_MAX = 10_000_000;
    private static final long BYTES_MAX = 64L << 20;

    private long steps;
    private long bytes;

    @Override
    public void steps(LuaState lua) {
        steps += LuaState.STEPS;
        if (steps > STEPS_MAX) {
            throw new ScriptStopped("ERR FUNCTION LOAD timeout");
        }
    }

    @Override
    public void memory(LuaState lua, long more) {
        bytes += more;
        if (bytes > BYTES_MAX) {
            throw new ScriptStopped("ERR the library takes too much memory while it loads (expected: at most 64 MB)");
        }
    }
}
