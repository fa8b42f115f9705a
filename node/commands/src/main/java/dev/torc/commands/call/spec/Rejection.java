package dev.torc.commands.call.spec;

import dev.torc.memory.Memory;
import java.util.Locale;

/** Errors for commands that cannot be run, in Redis's words, without the leading minus sign and without line breaks. */
public final class Rejection {
    /** How many bytes of the client's words an error repeats. */
    private static final int QUOTED_MAX = 128;

    private Rejection() {}

    /** Returns the error for words that {@link CommandTable#resolve} finds no command for. */
    public static String unknown(CommandTable<?> table, Arguments args) {
        CommandSpec container = args.count() < 2 ? null : table.lookup(args.address(0), args.length(0));
        return oneLine(container == null ? unknownCommand(args) : unknownSubcommand(container, args));
    }

    /** Returns the error for a number of arguments that {@link CommandSpec#allowsArguments} refuses. */
    public static String wrongArity(CommandSpec spec) {
        return "ERR wrong number of arguments for '" + spec.fullName() + "' command";
    }

    private static String unknownCommand(Arguments args) {
        String name = text(args, 0, QUOTED_MAX);
        if (name.equalsIgnoreCase("migrate")) {
            return "ERR Torc sends no keys to other servers: there is no '" + name
                    + "' (expected: torc sync, or DUMP here and RESTORE there)";
        }
        if (Modules.isOfSearch(name)) {
            return "ERR unknown command '" + name + "': Torc does not support this part of search"
                    + " (it has FT.CREATE, FT.SEARCH, FT.AGGREGATE, FT.INFO, FT._LIST and FT.DROPINDEX)";
        }
        String missing = Modules.missing(name);
        if (missing != null) {
            return "ERR unknown command '" + name + "': Torc lacks the module for " + missing
                    + " (it has JSON, Bloom filters and search, and loads no other modules)";
        }
        StringBuilder quoted = new StringBuilder();
        for (int i = 1; i < args.count() && quoted.length() < QUOTED_MAX; i++) {
            String word = text(args, i, QUOTED_MAX - quoted.length());
            quoted.append('\'').append(word).append("' ");
        }
        return "ERR unknown command '" + name + (quoted.isEmpty() ? "'" : "', with args beginning with: " + quoted);
    }

    private static String unknownSubcommand(CommandSpec container, Arguments args) {
        return "ERR unknown subcommand '" + text(args, 1, QUOTED_MAX) + "'. Try "
                + container.name().toUpperCase(Locale.ROOT) + " HELP.";
    }

    /** Returns a word as C prints it: up to a zero byte, and at most {@code max} bytes. */
    private static String text(Arguments args, int i, int max) {
        String text = Memory.toLatin1(args.address(i), Math.min(args.length(i), max));
        int zero = text.indexOf(0);
        return zero < 0 ? text : text.substring(0, zero);
    }

    private static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }
}
