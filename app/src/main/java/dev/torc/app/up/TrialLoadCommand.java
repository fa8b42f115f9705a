package dev.torc.app.up;

import dev.torc.app.logging.Logging;
import dev.torc.app.process.LocalPorts;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.server.TorcServer;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.Settings;
import dev.torc.storage.FileNames;
import dev.torc.storage.FileStorage;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/**
 * Loads a standalone server's data as the node would, so that {@code torc up} adopts it only if it fits. The node
 * itself would notice too late, when the files have moved and the cluster may have formed without them.
 */
@Command(name = TrialLoadCommand.NAME, hidden = true, description = "Check that data fits a node, for 'torc up'.")
public final class TrialLoadCommand extends TerminalCommand {
    static final String NAME = "trial-load";

    @Parameters(index = "0", paramLabel = "DATA", description = "a dump, or a journal's directory")
    private Path data = Path.of("");

    @Parameters(index = "1", paramLabel = "DIR", description = "a new directory for links to the files")
    private Path directory = Path.of("");

    @Parameters(index = "2..*", paramLabel = "SETTING", description = "the node's redis.conf lines")
    private List<String> lines = List.of();

    @Override
    protected int work() throws IOException {
        Logging.setLevel("warning");
        boolean isJournal = Files.isDirectory(data);
        Settings settings =
                new Settings(FileNames.value(Files.createDirectories(directory).toAbsolutePath()));
        settings.load(
                """
                bind 127.0.0.1
                port %d
                requirepass %s
                save ""
                appendonly %s
                %s""".formatted(
                        LocalPorts.anyFree(), UUID.randomUUID(), isJournal ? "yes" : "no", String.join("\n", lines)),
                _ -> "",
                _ -> false);
        MemoryNeed.ofThisProcess(settings).divide(0);
        if (isJournal) {
            Path links = Files.createDirectory(directory.resolve(settings.persistence.journalDirectory.value()));
            try (FileStorage journal = FileStorage.openForReading(data)) { // fails while its server runs
                for (String name : journal.list()) {
                    Files.createSymbolicLink(
                            links.resolve(name), data.toAbsolutePath().resolve(name));
                }
            }
        } else {
            Files.createSymbolicLink(
                    directory.resolve(settings.persistence.snapshotFile.value()), data.toAbsolutePath());
        }
        try (TorcServer server = new TorcServer(settings, CommandGroups.all(), TorcServer.Surroundings.none())) {
            server.start();
        }
        return ExitCode.OK;
    }
}
