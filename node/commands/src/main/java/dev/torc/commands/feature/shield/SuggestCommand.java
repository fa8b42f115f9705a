package dev.torc.commands.feature.shield;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;

/** SHIELD SUGGEST. */
final class SuggestCommand {
    private SuggestCommand() {}

    static void register(CommandRegistry.Builder commands) {
        commands.on("shield|suggest", Locking.NONE, call -> call.reply().array(0));
    }
}
