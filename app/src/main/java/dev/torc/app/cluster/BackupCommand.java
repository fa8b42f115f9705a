package dev.torc.app.cluster;

import dev.torc.backup.Backup;
import dev.torc.backup.Sources;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.objects.FolderStore;
import dev.torc.text.Plural;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc cluster backup}: writes a file for each shard into a directory. */
@Command(
        name = "backup",
        description = "Back up a running cluster to a new directory.",
        footer = {
            "",
            "Each shard's file is a consistent snapshot as of the end of its copy.",
            "Use torc cluster restore to load it into a cluster of any size. Example:",
            "  torc cluster backup /backups/monday"
        })
final class BackupCommand extends ClusterCommand.Looking {
    @Parameters(paramLabel = "DIR", description = "a new or empty directory")
    private Path directory = Path.of("");

    @Option(names = "--dump", description = "write dump.rdb files, which Redis can load; no users")
    private boolean dumps;

    @Override
    int run(ClusterObserver observer, ClusterReport report) throws IOException {
        Backup backup = new Backup(access.nodes(), new FolderStore(directory), dumps);
        Backup.Result result = backup.take(access.cluster(), () -> sources(observer.look()), terminal.progress());
        terminal.println(Plural.grouped(result.shards(), "shard") + ", " + result.bytes() + " bytes, in " + directory);
        result.omissions().forEach(terminal::println);
        return ExitCode.OK;
    }

    private static List<Sources.Source> sources(ClusterReport report) throws IOException {
        Topology topology = report.topology();
        if (!topology.isFormed()) {
            throw new IOException("the cluster has no shards yet");
        }
        if (!topology.moves().isEmpty()) {
            throw new IOException("slots are migrating: wait until torc cluster status shows no migration");
        }
        return topology.shards().stream()
                .map(shard -> new Sources.Source(
                        shard.id(), report.members(shard).getFirst(), ClusterText.slots(topology, shard.id())))
                .toList();
    }
}
