package dev.torc.sync;

import dev.torc.server.admin.AdminServer;
import dev.torc.sync.SourceSync.Job;
import dev.torc.terminal.Interruption;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.Terminal;
import dev.torc.terminal.VisibleText;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc sync}: copies a server or a cluster into another one and follows it. */
@Command(
        name = "sync",
        subcommands = CheckCommand.class,
        description = "Copy a server or a cluster into another one, and follow its changes until Ctrl-C.",
        footer = {
            "",
            "Both sides may be Redis, Valkey or Torc. The target has the source's keys, values and expiry times, and gets",
            "each change as it is made. Write only to the source meanwhile. Examples:",
            "  torc sync --from redis://old:6379 --to redis://new:6379 --dry-run",
            "  torc sync --from redis://old:6379 --to redis://new:6379",
            "  torc sync check --from redis://old:6379 --to redis://new:6379",
            "  torc sync --from redis://old:6379 --to redis://new:6379 --match 'user:*' --max-rate 50mb"
        })
public final class SyncCommand implements Callable<Integer> {
    @Mixin
    private Sides sides = new Sides();

    @Option(names = "--dry-run", description = "only look at both, and say what the target lacks")
    private boolean dryRun;

    @Option(
            names = "--into-data",
            description = {
                "copy into a target that has keys. Those with the names of the source's are overwritten;",
                "all others stay, even when the source is emptied"
            })
    private boolean intoData;

    @Option(names = "--db", paramLabel = "N", description = "only this database (default: all)")
    private @Nullable Integer database;

    @Option(names = "--match", paramLabel = "PATTERN", description = "only keys like this, as in SCAN")
    private String pattern = "";

    @Option(
            names = "--max-rate",
            paramLabel = "BYTES",
            description =
                    "of values to copy in a second, from all primaries together, 50mb for example (default: no limit)")
    private String maxRate = "0";

    @Option(
            names = "--from-primary",
            description = "read from the source's primaries (default: from a replica of each, if one is up to date)")
    private boolean fromPrimary;

    @Option(
            names = "--spool",
            paramLabel = "DIRECTORY",
            description = "for what the source sends faster than the target takes it (default: ${DEFAULT-VALUE})")
    private Path spool = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(
            names = "--spool-max",
            paramLabel = "BYTES",
            description = "to keep there at most, for each primary of the source (default: ${DEFAULT-VALUE})")
    private String spoolMax = "16gb";

    @Option(
            names = "--switch",
            paramLabel = "SECONDS",
            description = {
                "once the target has caught up, pause the source's writers for so long, say when",
                "applications can go over, and end"
            })
    private int switchSeconds;

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "remember there how far it is: later the same command goes on, after a crash too")
    private @Nullable Path state;

    @Option(names = "--json", description = "a line of JSON a second, instead of the live line")
    private boolean json;

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description = "serve /metrics for Prometheus on 127.0.0.1 (default: not)")
    private int metricsPort;

    @Mixin
    private Terminal terminal = new Terminal();

    @Override
    public Integer call() {
        if (database != null && database < 0) {
            throw terminal.wrongOption("--db " + database + " (expected: 0 or more)");
        }
        if (switchSeconds < 0 || switchSeconds > 3_600) {
            throw terminal.wrongOption("--switch " + switchSeconds + " (expected: 1 to 3600 seconds)");
        }
        if (metricsPort < 0 || metricsPort > 65_535) {
            throw terminal.wrongOption("--metrics-port " + metricsPort + " (expected: 1 to 65535)");
        }
        Filter filter =
                new Filter(database, new String(pattern.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        long rate = size("--max-rate", maxRate);
        long room = Math.max(1 << 20, size("--spool-max", spoolMax));
        if (!Files.isDirectory(spool)) {
            throw terminal.wrongOption("--spool " + spool + " (expected: a directory)");
        }
        try {
            Sides.Side from = sides.from(terminal);
            Sides.Side to = sides.to(terminal);
            String only = database == null ? "" : " --db " + database;
            Positions positions = new Positions(
                    state,
                    "torc-sync 1 " + from.address() + " " + to.address() + only + (intoData ? " --into-data" : "") + " "
                            + URLEncoder.encode(pattern, StandardCharsets.UTF_8));
            Preflight found = Preflight.of(from, to, filter);
            if (!json) {
                found.lines().forEach(line -> terminal.out().println(VisibleText.ofLines(line)));
                terminal.out().flush();
            }
            if (!found.problem().isEmpty()) {
                terminal.fail(found.problem());
                return ExitCode.SOFTWARE;
            }
            if (found.targetKeys() > 0 && !intoData && !positions.isKnown()) {
                terminal.fail("the target is not empty. --into-data overwrites its keys that have the source's names,"
                        + " and keeps all others");
                return ExitCode.SOFTWARE;
            }
            if (found.targetKeys() == 0) {
                positions.forget(); // the target was emptied since
            }
            if (!dryRun) {
                follow(
                        from,
                        to,
                        positions,
                        pattern.isEmpty() ? found.sourceKeys() : 0,
                        new Job(
                                filter,
                                !intoData,
                                from.owners().primaries().size() == 1,
                                !fromPrimary,
                                new Pace(rate),
                                spool,
                                room));
            }
            return ExitCode.OK;
        } catch (IOException e) {
            terminal.fail(e);
            return ExitCode.SOFTWARE;
        }
    }

    private void follow(Sides.Side from, Sides.Side to, Positions positions, long expectedKeys, Job job)
            throws IOException {
        Progress progress = new Progress(from.owners().primaries().size(), expectedKeys);
        ProgressLine line = terminal.progress();
        SyncRun run = new SyncRun(from, to, job, positions, progress, this::tell);
        Switch change = new Switch(from, to, job.filter(), switchSeconds, progress);
        try (AdminServer _ = metricsPort == 0 ? null : SyncMetrics.serve(metricsPort, progress);
                Interruption _ = new Interruption(progress::stop)) {
            try {
                run.run(() -> {
                    show(line, progress);
                    if (switchSeconds > 0) {
                        change.look();
                    }
                });
            } finally {
                line.end();
            }
            change.checkPause();
            if (progress.isEnding() && !progress.isStopped()) {
                terminal.out().println(change.now());
                positions.end();
            }
            terminal.out().println(json ? progress.json().toString() : "Stopped: " + progress.line());
            terminal.out().flush();
        }
    }

    private void show(ProgressLine line, Progress progress) {
        if (!line.due()) {
            return;
        }
        if (json) {
            terminal.out().println(progress.json());
            terminal.out().flush();
        } else {
            line.show(progress.line());
        }
    }

    private synchronized void tell(String message) {
        terminal.fail(message);
    }

    private long size(String option, String text) {
        try {
            return Quantity.bytes(text);
        } catch (IllegalArgumentException e) {
            throw terminal.wrongOption(option + " " + text + " (expected: bytes, 50mb for example)");
        }
    }
}
