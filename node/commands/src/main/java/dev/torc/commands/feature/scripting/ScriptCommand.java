package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.script.value.LuaString;

/** The subcommands of SCRIPT. */
final class ScriptCommand {
    private ScriptCommand() {}

    static void load(Call call) {
        Script script = ScriptCache.of(call.server()).load(LuaString.wrap(call.bytes(2)), call.client());
        call.reply().bulk(script.sha1());
    }

    static void exists(Call call) {
        ScriptCache cache = ScriptCache.of(call.server());
        call.reply().array(call.count() - 2);
        for (int i = 2; i < call.count(); i++) {
            call.reply().integer(cache.find(call.text(i)) == null ? 0 : 1);
        }
    }

    static void show(Call call) {
        ScriptCache.Entry entry = ScriptCache.of(call.server()).find(call.text(2));
        if (entry == null) {
            call.reply().error("NOSCRIPT No matching script.");
        } else {
            call.reply().bulk(entry.use().source().bytes());
        }
    }

    static void flush(Call call) {
        if (call.count() > 3 || call.count() == 3 && !call.is(2, "sync") && !call.is(2, "async")) {
            throw new CommandException("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        ScriptCache.of(call.server()).clear();
        SharedLuaState.of(call.server()).json(ScriptKind.SCRIPT).reset();
        call.reply().ok();
    }

    static void kill(Call call, ScriptKind kind) {
        call.reply().okOrError(RunningScripts.of(call.server()).kill(kind));
    }
}
