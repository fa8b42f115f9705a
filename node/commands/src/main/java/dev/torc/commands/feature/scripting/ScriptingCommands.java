package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;

/** The scripting commands: where each command's handler is. */
public final class ScriptingCommands {
    private ScriptingCommands() {}

    /** Attaches the group's handlers. */
    public static void register(CommandRegistry.Builder commands) {
        commands.onScript("eval", Evaluation.BY_TEXT)
                .onScript("eval_ro", Evaluation.BY_TEXT)
                .onScript("evalsha", Evaluation.BY_DIGEST)
                .onScript("evalsha_ro", Evaluation.BY_DIGEST)
                .onScript("fcall", new FunctionCall())
                .onScript("fcall_ro", new FunctionCall())
                .on("function|load", Locking.ALL, ClusterChange.around(FunctionCommands::load))
                .on("function|delete", Locking.ALL, ClusterChange.around(FunctionCommands::delete))
                .on("function|flush", Locking.ALL, ClusterChange.around(FunctionCommands::flush))
                .on("function|restore", Locking.ALL, ClusterChange.around(FunctionCommands::restore))
                .waitOnlyIf(
                        call -> ClusterChange.isNeeded(call.server()),
                        "function|load",
                        "function|delete",
                        "function|flush",
                        "function|restore")
                .on("function|dump", FunctionCommands::dump)
                .on("function|list", FunctionCommands::list)
                .on("function|stats", FunctionCommands::stats)
                .on("function|kill", call -> ScriptCommand.kill(call, ScriptKind.FUNCTION))
                .on("script|load", ScriptCommand::load)
                .on("script|exists", ScriptCommand::exists)
                .on("script|show", ScriptCommand::show)
                .on("script|flush", ScriptCommand::flush)
                .on("script|kill", call -> ScriptCommand.kill(call, ScriptKind.SCRIPT))
                .on("script|debug", DebugRequest::answer);
    }

    /** Checks that the call has a number of keys, and at least so many arguments behind it. */
    static void requireKeys(Call call, String ifNoNumber) {
        if (!call.isInteger(2)) {
            throw new CommandException(ifNoNumber);
        }
        long keys = call.integer(2);
        if (keys < 0) {
            throw new CommandException("ERR Number of keys can't be negative");
        }
        if (keys > call.count() - 3) {
            throw new CommandException("ERR Number of keys can't be greater than number of args");
        }
    }
}
