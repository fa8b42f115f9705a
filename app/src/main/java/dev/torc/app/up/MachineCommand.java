package dev.torc.app.up;

import dev.torc.app.logging.Logging;
import dev.torc.terminal.Terminal;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** A subcommand of {@code torc cluster} that gives an {@link Order} to this machine's {@code torc up}. */
abstract class MachineCommand extends TerminalCommand {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "the data directory of 'torc up' (default: from its options file, or " + UpDirectory.DEFAULT + ")")
    private Path root = Path.of(UpDirectory.DEFAULT);

    @Option(names = "--yes", description = "do not ask for confirmation; required without a terminal")
    private boolean isConfirmed;

    @Override
    protected final int work() throws IOException {
        Logging.setLevel("nothing"); // the command's own messages report problems
        UpDirectory directory = new UpDirectory(root);
        if (!directory.isInUse()) {
            throw new IOException("no 'torc up' is using " + directory.root()
                    + ". Start it first, name its --dir, and run this command as its user or as root");
        }
        run(directory);
        return ExitCode.OK;
    }

    abstract void run(UpDirectory directory) throws IOException;

    /** These commands give up data, so a missing terminal, as under ssh or in a pipe, does not count as consent. */
    void confirm(String consequence) throws IOException {
        if (!isConfirmed) {
            terminal.println(consequence);
            if (!Terminal.isInteractive()) {
                throw new IOException(
                        "nothing was changed, because there is no terminal to confirm on. Add --yes to continue");
            }
            Terminal.confirm();
        }
    }
}
