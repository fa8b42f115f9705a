package dev.torc.app.aof;

import dev.torc.app.logging.Logging;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/**
 * Runs a conversion for {@code torc up}, in its own process so that all of its memory is free for the node afterwards.
 */
@Command(name = ConvertAofCommand.NAME, hidden = true, description = "Convert a Redis AOF to a dump, for 'torc up'.")
public final class ConvertAofCommand extends TerminalCommand {
    public static final String NAME = "convert-aof";

    /** The name of the result. */
    public static final String DUMP = "dump.rdb";

    @Parameters(index = "0", paramLabel = "AOF", description = "a single file, or a directory with a manifest")
    private Path aof = Path.of("");

    @Parameters(index = "1", paramLabel = "DIR", description = "a new directory for " + DUMP)
    private Path directory = Path.of("");

    @Parameters(index = "2..*", paramLabel = "SETTING", description = "redis.conf lines for the replay")
    private List<String> settings = List.of();

    @Override
    protected int work() throws IOException {
        Logging.setLevel("warning");
        new AofConversion(Files.createDirectory(directory).toAbsolutePath(), settings, terminal::println)
                .run(aof, System.currentTimeMillis());
        return ExitCode.OK;
    }
}
