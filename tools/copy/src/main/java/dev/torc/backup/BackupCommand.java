package dev.torc.backup;

import dev.torc.nodes.BehindProxy;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ServerOptions;
import dev.torc.objects.ObjectStore;
import dev.torc.terminal.Age;
import dev.torc.terminal.Problem;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.UsageException;
import dev.torc.text.Plural;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc backup}: adds a backup to those in a folder or a bucket, once or on a schedule. */
@Command(
        name = "backup",
        description = "Back up a running server or cluster, once or on a schedule.",
        footer = {
            "",
            "Each backup gets its own directory in DIR, and is complete only after it has been"
                    + " verified. Use a separate",
            "DIR per server or cluster. For S3, credentials and region come from the standard AWS" + " sources, and",
            "AWS_ENDPOINT_URL_S3 selects a compatible service. See also torc restore. Examples:",
            "  torc backup --to /backups/shop --keep 14d",
            "  torc backup --server node1:6379 --to s3://backups/shop --every 6h --keep 14d"
        })
public final class BackupCommand extends TerminalCommand {
    private static final Duration RETRY = Duration.ofMinutes(5);

    @Option(names = "--to", paramLabel = "DIR", required = true, description = "a directory, or s3://BUCKET/FOLDER")
    private String to = "";

    @Option(
            names = "--keep",
            paramLabel = "TIME",
            converter = Age.class,
            description = "after a successful backup, delete those older than this, such as 14d (default: keep all)")
    private @Nullable Duration keep;

    @Option(
            names = "--every",
            paramLabel = "TIME",
            converter = Age.class,
            description = "keep running, and back up at this interval, such as 6h")
    private @Nullable Duration every;

    @Option(names = "--dump", description = "write dump.rdb files, which Redis can load; no users")
    private boolean dumps;

    @Mixin
    private ServerOptions server = ServerOptions.server();

    @Override
    protected int work() throws IOException {
        try (ObjectStore place = UsageException.checking("--to ", () -> ObjectStore.open(to))) {
            Cluster source = server.cluster().with(new BehindProxy(problem -> {
                throw new IOException(problem);
            }));
            BackupSeries series = new BackupSeries(place);
            if (every == null) {
                take(series, source);
            } else {
                repeat(every, series, source);
            }
            return ExitCode.OK;
        }
    }

    private void take(BackupSeries series, Cluster source) throws IOException {
        Instant now = Instant.now();
        ObjectStore folder = series.folder(now);
        Backup.Result result = new Backup(source.access(), folder, dumps)
                .take(source.toString(), Sources.of(source), terminal.progress());
        List<String> expired = keep == null ? List.of() : series.expire(now, keep);
        String size = Plural.grouped(result.keys(), "key") + ", " + Quantity.written(result.bytes());
        String deleted = expired.isEmpty() ? "" : "; deleted " + String.join(", ", expired);
        terminal.println(folder.location() + ": " + size + deleted);
        result.omissions().forEach(terminal::println);
    }

    /** Ends when the thread is interrupted. A failure is reported, and tried again. */
    private void repeat(Duration pause, BackupSeries series, Cluster source) {
        Duration retry = RETRY.compareTo(pause) < 0 ? RETRY : pause;
        while (true) {
            Duration wait;
            try {
                BackupSeries.Item last = series.newest();
                wait = last == null
                        ? Duration.ZERO
                        : Duration.between(Instant.now(), last.taken().plus(pause));
                if (!wait.isPositive()) {
                    take(series, source);
                    continue;
                }
            } catch (IOException e) {
                terminal.fail(Problem.of(e) + ". The next try is in " + Plural.of(retry.toSeconds(), "second"));
                wait = retry;
            }
            try {
                Thread.sleep(wait.compareTo(pause) < 0 ? wait : pause); // the clock may have been set back
            } catch (InterruptedException e) {
                return;
            }
        }
    }
}
