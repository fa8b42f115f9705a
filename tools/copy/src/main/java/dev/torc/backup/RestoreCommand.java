package dev.torc.backup;

import dev.torc.nodes.ServerOptions;
import dev.torc.objects.FolderStore;
import dev.torc.objects.ObjectStore;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.TextTable;
import dev.torc.terminal.UsageException;
import dev.torc.text.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc restore}: writes a backup into a server or a cluster. */
@Command(
        name = "restore",
        description = "Restore a backup or a dump.rdb into a server or a cluster.",
        footer = {
            "",
            "All files are verified before anything is written. Expired keys are skipped. The",
            "target's own users never change. The exit code is 1 if keys or functions are missing. Examples:",
            "  torc restore /var/lib/redis/dump.rdb",
            "  torc restore --from s3://backups/shop --list",
            "  torc restore --from s3://backups/shop --server node1:6379",
            "  torc restore --from /backups/shop/20261217T110900Z"
        })
public final class RestoreCommand extends TerminalCommand {
    private static final String DUMP = "dump.rdb";

    @Parameters(
            paramLabel = "SOURCE",
            arity = "0..1",
            description = "an RDB file of Redis, Valkey or Torc, a backup's directory, or its parent for the latest")
    private @Nullable String source;

    @Option(names = "--from", paramLabel = "SOURCE", description = "the same as an option")
    private @Nullable String from;

    @Option(names = "--list", description = "only list the backups")
    private boolean lists;

    @Mixin
    private RestoreOptions options = new RestoreOptions();

    @Mixin
    private ServerOptions server = ServerOptions.server();

    @Override
    protected int work() throws IOException {
        if ((source == null) == (from == null)) {
            throw terminal.wrongOption("Name one backup or RDB file, as an argument or with --from");
        }
        String location = source != null ? source : Objects.requireNonNull(from);
        Path file = Path.of(location).toAbsolutePath();
        if (Files.isRegularFile(file)) {
            if (lists) {
                throw terminal.wrongOption("--list needs a directory of backups, but " + location + " is a file");
            }
            ObjectStore.Item dump = new ObjectStore.Item(String.valueOf(file.getFileName()), Files.size(file));
            return restore(new FolderStore(Objects.requireNonNull(file.getParent())), Manifest.ofDump(dump), location);
        }
        try (ObjectStore place = UsageException.checking("--from ", () -> ObjectStore.open(location))) {
            return lists ? list(new BackupSeries(place)) : restoreNewest(place);
        }
    }

    private int list(BackupSeries series) throws IOException {
        TextTable table = TextTable.ofNumbers("backup", "size", "");
        for (BackupSeries.Item item : series.list()) {
            table.row(item.name(), Quantity.written(item.bytes()), item.isWhole() ? "" : "not whole");
        }
        terminal.out().print(table);
        return ExitCode.OK;
    }

    private int restoreNewest(ObjectStore place) throws IOException {
        List<ObjectStore.Item> files = place.list();
        if (files.stream().anyMatch(file -> file.name().equals(Manifest.NAME))) {
            return restore(place, Manifest.read(place), place.location());
        }
        if (new BackupSeries(place).newest() instanceof BackupSeries.Item newest) {
            ObjectStore folder = place.folder(newest.name());
            return restore(folder, Manifest.read(folder), folder.location());
        }
        ObjectStore.Item dump = files.stream()
                .filter(file -> file.name().equals(DUMP))
                .findFirst()
                .orElseThrow(() -> new IOException(place.location()
                        + (place.location().endsWith(Manifest.DUMP)
                                ? ": no such local file"
                                : " has no complete backup")));
        String location = place.folder(DUMP).location();
        if (files.stream().anyMatch(file -> file.name().matches(".*\\.aof|.*/journal-.*\\.log"))) {
            throw new IOException(place.location()
                    + " also has an append-only file, which may be newer than its dump. To restore the dump anyway: torc restore "
                    + location);
        }
        return restore(place, Manifest.ofDump(dump), location);
    }

    private int restore(ObjectStore folder, Manifest manifest, String location) throws IOException {
        Restore.Result result = new Restore(folder, manifest, terminal.progress()).into(server.cluster(), options);
        String expired = result.expired() == 0 ? "" : "; " + result.expired() + " had expired";
        terminal.println(Plural.grouped(result.keys(), "key") + " written, from " + location + expired);
        result.remarks().forEach(terminal::println);
        return result.isWhole() ? ExitCode.OK : ExitCode.SOFTWARE;
    }
}
