package dev.torc.terminal;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/**
 * A command with a {@link Terminal}. If an {@link IOException} ends it, it prints the reason and exits with 1. A
 * {@link UsageException} is reported as a wrong option.
 */
public abstract class TerminalCommand implements Callable<Integer> {
    @Mixin
    protected Terminal terminal = new Terminal();

    @Override
    public final Integer call() throws InterruptedException {
        try {
            int code = work();
            terminal.out().flush();
            return code;
        } catch (IOException e) {
            terminal.fail(e);
            return ExitCode.SOFTWARE;
        } catch (UsageException e) {
            throw terminal.wrongOption(String.valueOf(e.getMessage()));
        }
    }

    /** Does the command's work, and returns its exit code. */
    protected abstract int work() throws IOException, InterruptedException;

    /** Refuses an option whose value is out of range. */
    protected final void requireWithin(String option, long value, long least, long most) {
        if (value < least || value > most) {
            throw terminal.wrongOption(option + " " + value + " (expected: " + least + " to " + most + ")");
        }
    }

    /** Refuses an option whose value is too small. */
    protected final void requireAtLeast(String option, int value, int least) {
        if (value < least) {
            throw terminal.wrongOption(option + " " + value + " (expected: " + least + " or more)");
        }
    }
}
