package dev.torc.app;

import dev.torc.persistence.DirectoryCheck;
import dev.torc.persistence.DirectoryReport;
import dev.torc.persistence.DirectoryReport.Found;
import dev.torc.persistence.RedisFiles;
import dev.torc.storage.FileStorage;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code torc check}: inspects the files of a server that is not running, and reports what a start would do with them.
 */
@Command(
        name = "check",
        description = "Verify a stopped server's snapshot and journal (AOF).",
        exitCodeOnInvalidInput = CheckCommand.NOT_CHECKED,
        exitCodeOnExecutionException = CheckCommand.NOT_CHECKED,
        footer = {
            "",
            "Loads the files as at startup, without changing them. It needs memory for all keys and"
                    + " collections, but",
            "not for string values.",
            "",
            "Exit code, for the worse result with and without appendonly:",
            "  0  everything would load",
            "  1  the journal has a torn tail, as after a crash, which would be truncated",
            "  2  a file is corrupt or from a newer version, and the server would not start",
            "  3  nothing was checked: an invalid option, an unreadable file, or a directory in use"
        })
final class CheckCommand extends TerminalCommand {
    static final int NOT_CHECKED = 3;

    @Parameters(paramLabel = "DIR", description = "the server's data directory")
    private Path directory = Path.of("");

    @Option(
            names = "--dbfilename",
            paramLabel = "NAME",
            description = "as in the server's configuration (default: ${DEFAULT-VALUE})")
    private String snapshotName = "dump.rdb";

    @Option(
            names = "--appenddirname",
            paramLabel = "NAME",
            description = "as in the server's configuration (default: ${DEFAULT-VALUE})")
    private String journalDirectory = "appendonlydir";

    @Option(
            names = "--databases",
            paramLabel = "N",
            description = "as in the server's configuration (default: ${DEFAULT-VALUE})")
    private int databases = 16;

    @Override
    protected int work() {
        requireAtLeast("--databases", databases, 1);
        try {
            DirectoryReport report = check(terminal.progress());
            print(report, terminal.out());
            return switch (report.worst()) {
                case LOADS -> 0;
                case CUTS -> 1;
                case REFUSES -> 2;
            };
        } catch (NoSuchFileException e) {
            terminal.fail("no directory '" + e.getFile() + "'");
        } catch (IOException e) {
            terminal.fail(e);
        }
        return NOT_CHECKED;
    }

    private DirectoryReport check(ProgressLine line) throws IOException {
        Path journal = directory.resolve(journalDirectory);
        try (FileStorage snapshots = FileStorage.openShared(directory);
                FileStorage opened = Files.isDirectory(journal) ? FileStorage.openForReading(journal) : null) {
            return new DirectoryCheck(
                            snapshots,
                            opened,
                            snapshotName,
                            databases,
                            (what, bytes, total) ->
                                    line.showIfDue(() -> ProgressLine.bar((double) bytes / total) + " of " + what))
                    .run();
        } finally {
            line.end();
        }
    }

    private void print(DirectoryReport report, PrintWriter out) {
        print(directory.toString(), report.snapshots(), out);
        print(directory.resolve(journalDirectory).toString(), report.journal(), out);
        out.println("with appendonly yes, a start " + report.withJournal().text());
        out.println("with appendonly no, a start " + report.withoutJournal().text());
        if (report.hasFilesOfRedis()) {
            out.println();
            out.println("No start loads Redis's append-only file. It " + RedisFiles.ADVICE + ".");
        }
        out.flush();
    }

    private static void print(String place, List<Found> files, PrintWriter out) {
        if (files.isEmpty()) {
            return;
        }
        out.println(place);
        int nameWidth =
                files.stream().mapToInt(file -> file.name().length()).max().orElse(1);
        int bytesWidth = files.stream()
                .mapToInt(file -> Long.toString(file.bytes()).length())
                .max()
                .orElse(1);
        for (Found file : files) {
            out.printf(
                    "  %-" + nameWidth + "s  %" + bytesWidth + "d bytes  %s%n",
                    file.name(),
                    file.bytes(),
                    file.content());
        }
        out.println();
    }
}
