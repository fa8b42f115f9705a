package dev.torc.terminal;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Output and common options of commands that work for a while and then report: {@code --quiet}, {@code --help} and the
 * format of the help. A picocli mixin.
 */
@Command(
        usageHelpWidth = 110,
        abbreviateSynopsis = true,
        sortOptions = false,
        descriptionHeading = "%n",
        parameterListHeading = "%n",
        optionListHeading = "%n")
public final class Terminal {
    /** Position of these options in the help: after all others. */
    public static final int ORDER = 100;

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    @Option(
            names = {"-q", "--quiet"},
            order = ORDER,
            description = "hide the progress line")
    private boolean quiet;

    @Option(names = "--help", order = ORDER, usageHelp = true, description = "print this help")
    @SuppressWarnings("UnusedVariable") // picocli sets and reads it by reflection
    private boolean help;

    /** Whether the input and the output of this process are a terminal. */
    public static boolean isInteractive() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    /** Asks whether to continue, if there is a terminal. Throws unless the answer is yes. */
    public static void confirm() throws IOException {
        if (isInteractive()
                && System.console() instanceof Console console
                && !String.valueOf(console.readLine("Continue? [y/N] ")).strip().matches("(?i)y(es)?")) {
            throw new IOException("cancelled; nothing was changed");
        }
    }

    /** Returns the writer for the report. Callers must flush it. */
    public PrintWriter out() {
        return command.commandLine().getOut();
    }

    /** Prints a line of the report at once. */
    public void println(Object line) {
        out().println(line);
        out().flush();
    }

    /** Creates a line of progress, which stays empty with {@code --quiet}. */
    public ProgressLine progress() {
        return new ProgressLine(command.commandLine().getErr(), !quiet);
    }

    /** Prints why the command failed, with the reason if the exception has only a file's path. */
    public void fail(Exception why) {
        fail(Problem.of(why));
    }

    /** Prints why the command failed. */
    public void fail(String message) {
        PrintWriter err = command.commandLine().getErr();
        String advice = message.endsWith(": Connection refused")
                ? ". Check that this server is running; 'torc cluster status' shows a cluster's nodes"
                : "";
        err.println(command.qualifiedName() + ": " + VisibleText.ofLines(message) + advice);
        err.flush();
    }

    /** Returns the size that an option names, or throws {@link #wrongOption}. */
    public long bytes(String option, String text) {
        try {
            return Quantity.bytes(text);
        } catch (IllegalArgumentException e) {
            throw wrongOption(option + " " + text + " (expected: bytes, 50mb for example)");
        }
    }

    /** Creates the exception for a wrong option. If thrown, picocli shows its message and the usage. */
    public ParameterException wrongOption(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
