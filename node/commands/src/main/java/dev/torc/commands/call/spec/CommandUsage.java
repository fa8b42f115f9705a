package dev.torc.commands.call.spec;

import java.util.Locale;

/** Writes a command's syntax in one line, such as {@code SET key value [NX | XX]}. */
public final class CommandUsage {
    /** Longer arguments are not written twice to show that they may be repeated. */
    private static final int REPEATED_MAX = 40;

    private CommandUsage() {}

    /** Returns a subcommand's syntax without its container's name. */
    public static String withoutContainer(CommandSpec spec) {
        return spec.name().toUpperCase(Locale.ROOT) + arguments(spec);
    }

    /** Returns the syntax behind the name, with a space before it. */
    static String arguments(CommandSpec spec) {
        StringBuilder usage = new StringBuilder();
        for (CommandArgument argument : spec.docs().arguments()) {
            usage.append(' ').append(usage(argument));
        }
        return usage.toString();
    }

    private static String usage(CommandArgument argument) {
        String core = switch (argument.type()) {
            case "pure-token" -> "";
            case "oneof" -> inside(argument, " | ");
            case "block" -> inside(argument, " ");
            default -> argument.name();
        };
        String token = argument.token();
        if (token != null) {
            String word = token.isEmpty() ? "\"\"" : token;
            core = core.isEmpty() ? word : word + " " + core;
        }
        if (argument.isMultiple()) {
            String repeated = argument.flags().contains("multiple_token") || token == null
                    ? core
                    : core.substring(core.indexOf(' ') + 1);
            core += repeated.length() > REPEATED_MAX ? " ..." : " [" + repeated + " ...]";
        }
        if (argument.isOptional()) {
            return "[" + core + "]";
        }
        return argument.type().equals("oneof") ? "<" + core + ">" : core;
    }

    private static String inside(CommandArgument argument, String separator) {
        return String.join(
                separator,
                argument.arguments().stream().map(CommandUsage::usage).toList());
    }
}
