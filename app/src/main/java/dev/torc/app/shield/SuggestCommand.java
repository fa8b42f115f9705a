package dev.torc.app.shield;

import dev.torc.terminal.TerminalCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/** {@code torc shield suggest}: says for which keys a rule would help. */
@Command(name = "suggest", description = "Say for which keys a rule would help.")
final class SuggestCommand extends TerminalCommand {
    @Override
    protected int work() {
        return ExitCode.OK;
    }
}
