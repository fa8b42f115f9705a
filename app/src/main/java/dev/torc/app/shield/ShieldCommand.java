package dev.torc.app.shield;

import dev.torc.terminal.CommandGroup;
import picocli.CommandLine.Command;

/** {@code torc shield}: adds rules, or lists them. */
@Command(
        name = "shield",
        description = "Protect the database from stampedes, and the cache from old values.",
        subcommands = SuggestCommand.class)
public final class ShieldCommand extends CommandGroup {}
