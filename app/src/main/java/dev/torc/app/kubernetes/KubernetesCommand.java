package dev.torc.app.kubernetes;

import dev.torc.terminal.CommandGroup;
import picocli.CommandLine.Command;

/** {@code torc kubernetes}. The list of commands hides it, because only the chart calls it. */
@Command(
        name = "kubernetes",
        hidden = true,
        description = "Internal commands for the Helm chart. See docs/kubernetes.md.",
        subcommands = {PasswordsCommand.class, PrepareCommand.class, UpdateCommand.class})
public final class KubernetesCommand extends CommandGroup {}
