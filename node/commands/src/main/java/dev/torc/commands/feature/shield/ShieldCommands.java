package dev.torc.commands.feature.shield;

import dev.torc.commands.call.CommandRegistry;

/** SHIELD: the rules, and where more would help. */
public final class ShieldCommands {
    private ShieldCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        SuggestCommand.register(commands);
    }
}
