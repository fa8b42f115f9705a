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
            description = "Run the tests (in a source tree).",
            customSynopsis = "torc test [--quick | --large | --all] [OPTION...] [MODULE...] [NAME...]")
    static final class Test extends LauncherCommand {}

    @Command(name = "lint", description = "Run the static checks or the formatter (in a source tree).")
    static final class Lint extends LauncherCommand {}

    @Command(name = "package", description = "Build an archive, Debian package or image (in a source tree).")
    static final class Package extends LauncherCommand {}

    @Command(name = "train", description = "Build the JVM's startup cache.")
    static final class Train extends LauncherCommand {}
}
