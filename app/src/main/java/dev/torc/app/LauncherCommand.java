package dev.torc.app;

import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Commands that the launcher script runs itself, either in Torc's sources or in an installed Torc. They are defined
 * here for the help. If the launcher passes one on to this process, the command is not available where it was called.
 */
abstract sealed class LauncherCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        String purpose = spec.usageMessage().description()[0];
        spec.commandLine().getErr().println("torc " + spec.name() + ": not here. " + purpose);
        return CommandLine.ExitCode.USAGE;
    }

    @Command(
            name = "test",
            description = "In Torc's sources: run the tests: the quick ones, all, or one.",
            customSynopsis = "torc test [--quick | --large | --all] [OPTION...] [MODULE...] [NAME...]")
    static final class Test extends LauncherCommand {}

    @Command(name = "lint", description = "In Torc's sources: run the static checks, or format the code.")
    static final class Lint extends LauncherCommand {}

    @Command(name = "package", description = "In Torc's sources: write an archive, a Debian package or an image.")
    static final class Package extends LauncherCommand {}

    @Command(
            name = "train",
            description = "Make the start-up cache for the Java found. Torc's sources do it by themselves.")
    static final class Train extends LauncherCommand {}
}
