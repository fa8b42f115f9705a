package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.AllLocksNeededException;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.ScriptHandler;
import dev.torc.store.notes.Notes;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** FCALL and FCALL_RO. */
final class FunctionCall implements ScriptHandler {
    @Override
    public boolean usesAnyKey(Call call) {
        if (call.client().inExec()) {
            return true; // a transaction could not begin again, as run may demand
        }
        Function function = find(call);
        return function != null && !function.keepsToKeys();
    }

    @Override
    public @Nullable Set<ScriptFlag> flags(Call call) {
        Function function = find(call);
        return function == null ? null : function.flags();
    }

    @Override
    public void run(Call call) {
        Function function = find(call);
        if (function == null) {
            throw new CommandException("ERR Function not found");
        }
        ScriptingCommands.requireKeys(call, "ERR Bad number of keys provided");
        if (!function.keepsToKeys() && !call.inner().holdsAllLocks()) {
            throw new AllLocksNeededException(); // its library has changed since the locks were chosen
        }
        ScriptMachine.of(call).run(function);
    }

    private static @Nullable Function find(Call call) {
        return call.length(1) > Notes.TEXT_MAX ? null : LoadedLibraries.of(call).function(call.text(1));
    }
}
