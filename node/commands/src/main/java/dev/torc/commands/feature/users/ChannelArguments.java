package dev.torc.commands.feature.users;

import dev.torc.commands.call.spec.CommandSpec;

/** Finds the arguments of a command that are channels for which the user needs rights. Unsubscribing needs none. */
final class ChannelArguments {
    private ChannelArguments() {}

    /** Returns the first argument that is such a channel, or 0 if there is none. */
    static int first(CommandSpec spec) {
        return switch (spec.name()) {
            case "subscribe", "psubscribe", "ssubscribe", "publish", "spublish" -> spec.container() == null ? 1 : 0;
            default -> 0;
        };
    }

    /**
     * Returns the last argument that is such a channel.
     *
     * @param count number of the command's arguments, including its name
     */
    static int last(CommandSpec spec, int count) {
        return spec.name().endsWith("publish") ? 1 : count - 1;
    }

    static boolean arePatterns(CommandSpec spec) {
        return spec.name().equals("psubscribe");
    }
}
