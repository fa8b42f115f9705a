package dev.torc.backup;

import dev.torc.nodes.ServerOptions;
import dev.torc.objects.ObjectStore;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.TextTable;
import dev.torc.terminal.UsageException;
import dev.torc.text.Plural;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc restore}: writes a backup into a server or a cluster. */
@Command(
        name = "restore",
        description = "Restore a backup into a server or a cluster of any size.",
        footer = {
            "",
            "All files are verified before anything is written. Expired keys are skipped. The",
            "target's own users never change. The exit code is 1 if keys or functions are missing. Examples:",
            "  torc restore --from s3://backups/shop --list",
            "  torc restore --from s3://backups/shop --server node1:6379",
            "  torc restore --from /backups/shop/20261217T110900Z"
        })
public final class RestoreCommand extends TerminalCommand {
    @Option(
            names = "--from",
            paramLabel = "DIR",
            required = true,
            description = "a backup's directory, or its parent for the latest backup")
    private String from = "";

    @Option(names = "--list", description = "only list the backups")
    private boolean lists;

    @Mixin
    private RestoreOptions options = new RestoreOptions();

    @Mixin
    private ServerOptions server = ServerOptions.server().alias("--to");

    @Override
    protected int work() throws IOException {
        try (ObjectStore place = UsageException.checking("--from ", () -> ObjectStore.open(from))) {
            return lists ? list(new BackupSeries(place)) : restore(backup(place));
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

    private static ObjectStore backup(ObjectStore place) throws IOException {
        if (place.list().stream().anyMatch(object -> object.name().equals(Manifest.NAME))) {
            return place;
        }
        BackupSeries.Item newest = new BackupSeries(place).newest();
        if (newest == null) {
            throw new IOException(place.location() + " has no complete backup");
        }
        return place.folder(newest.name());
    }

    private int restore(ObjectStore folder) throws IOException {
        Restore.Result result = new Restore(folder, terminal.progress()).into(server.cluster(), options);
        String expired = result.expired() == 0 ? "" : "; " + result.expired() + " had expired";
        terminal.println(Plural.grouped(result.keys(), "key") + " written, from " + folder.location() + expired);
        result.remarks().forEach(terminal::println);
        return result.isWhole() ? ExitCode.OK : ExitCode.SOFTWARE;
    }
}
