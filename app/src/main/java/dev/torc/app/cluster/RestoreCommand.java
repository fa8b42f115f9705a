package dev.torc.app.cluster;

import dev.torc.backup.Restore;
import dev.torc.backup.RestoreOptions;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.nodes.Cluster;
import dev.torc.objects.FolderStore;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code torc cluster restore}: writes a backup into a cluster. */
@Command(
        name = "restore",
        description = "Restore a backup into a cluster of any size.",
        footer = {
            "",
            "All files are verified before anything is written. Expired keys are skipped. Example:",
            "  torc cluster restore /backups/monday"
        })
final class RestoreCommand extends ClusterCommand.Looking {
    @Parameters(paramLabel = "DIR", description = "a directory written by torc cluster backup")
    private Path directory = Path.of("");

    @Mixin
    private RestoreOptions options = new RestoreOptions();

    @Override
    int run(ClusterObserver observer, ClusterReport report) throws IOException {
        if (!report.topology().isFormed()) {
            throw new IOException("the cluster has no shards yet");
        }
        Restore restore = new Restore(new FolderStore(directory), terminal.progress());
        List<Node> primaries = report.topology().shards().stream()
                .map(shard -> report.members(shard).getFirst())
                .toList();
        Restore.Result result = restore.into(Cluster.of(access.nodes(), primaries), options);
        terminal.println(Plural.grouped(result.keys(), "key") + " written, of " + restore.title()
                + (result.expired() == 0 ? "" : "; " + result.expired() + " had expired"));
        result.remarks().forEach(terminal::println);
        return result.isWhole() ? ExitCode.OK : ExitCode.SOFTWARE;
    }
}
