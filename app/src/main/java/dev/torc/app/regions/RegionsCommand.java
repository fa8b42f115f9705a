package dev.torc.app.regions;

import dev.torc.terminal.CommandGroup;
import picocli.CommandLine.Command;

/** {@code torc regions}: several regions together. */
@Command(
        name = "regions",
        description = "Try a multi-region setup on this machine.",
        subcommands = RegionsTryCommand.class)
public final class RegionsCommand extends CommandGroup {}
