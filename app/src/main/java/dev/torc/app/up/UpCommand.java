package dev.torc.app.up;

import dev.torc.app.logging.Logging;
import dev.torc.app.process.Signals;
import dev.torc.filelock.LockedFile;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/** {@code torc up}. */
@Command(
        name = "up",
        description = "Run one machine of a highly available cache.",
        sortOptions = false,
        footer = {
            "",
            "Run the same command on three machines, then connect any Redis client to port 6379 on any of them:",
            "  torc up --peers a.example,b.example,c.example --secret-file /etc/torc/secret --dir /var/lib/torc",
            "",
            "Without --peers, the options come from " + OptionsFile.DEFAULT + ", or from --config FILE.",
            "Exit code: 0 after SIGTERM or SIGINT; 1 if it cannot start; 2 for an invalid option."
        })
public final class UpCommand extends TerminalCommand {
    @Mixin
    private UpOptions options = new UpOptions();

    @Override
    protected int work() throws IOException, InterruptedException {
        CountDownLatch stopped = Signals.latch("TERM", "INT");
        Signals.on("HUP", () -> {});
        Logging.setLevel("nothing"); // the command's own messages report problems
        UsageException.checking("", options::check);
        UpDirectory directory = new UpDirectory(options.directory);
        try (LockedFile _ = directory.lock()) {
            new Machine(options, directory, stopped, terminal::println).run();
            return ExitCode.OK;
        } catch (IllegalArgumentException e) {
            throw terminal.wrongOption(String.valueOf(e.getMessage()));
        }
    }
}
