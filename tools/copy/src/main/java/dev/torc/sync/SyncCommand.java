package dev.torc.sync;

import dev.torc.copy.Audit;
import dev.torc.copy.CopyAgainException;
import dev.torc.copy.Loss;
import dev.torc.copy.Losses;
import dev.torc.copy.StateFile;
import dev.torc.copy.TargetCompression;
import dev.torc.copy.TargetMonitor;
import dev.torc.copy.scan.Filter;
import dev.torc.copy.scan.FilterOptions;
import dev.torc.nodes.BehindProxy;
import dev.torc.nodes.RateLimit;
import dev.torc.nodes.ServerOptions;
import dev.torc.server.admin.AdminServer;
import dev.torc.terminal.Interruption;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.VisibleText;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc sync}: copies a server or a cluster into another one and follows it. */
@Command(
        name = "sync",
        subcommands = CheckCommand.class,
        description = "Migrate live between Redis, Valkey and Torc.",
        footer = {
            "",
            "Copies the keys and functions of a server or cluster, then streams its changes until Ctrl-C.",
            "Write only to the source meanwhile. Examples:",
            "  torc sync --from redis://old:6379 --to redis://new:6379 --dry-run",
            "  torc sync --from redis://old:6379 --to redis://new:6379",
            "  torc sync check --from redis://old:6379 --to redis://new:6379",
            "  torc sync --from redis://old:6379 --to redis://new:6379 --match 'user:*' --max-rate 50mb"
        })
public final class SyncCommand extends TerminalCommand {
    @Mixin
    private ServerOptions from = source();

    @Mixin
    private ServerOptions to = target();

    @Option(names = "--dry-run", description = "only check compatibility")
    private boolean dryRun;

    @Option(
            names = "--into-data",
            description = {
                "allow a non-empty target. Matching keys are overwritten;",
                "all others stay, even when the source is emptied"
            })
    private boolean intoData;

    @Mixin
    private FilterOptions keys = new FilterOptions();

    @Option(names = "--users", description = "create the source's users that the target lacks, with their passwords")
    private boolean addsUsers;

    @Option(
            names = "--max-rate",
            paramLabel = "BYTES",
            description = "total bytes to copy per second, such as 50mb (default: no limit)")
    private String maxRate = "0";

    @Option(
            names = "--from-primary",
            description = "read from the source's primaries (default: from a replica of each, if one is up to date)")
    private boolean fromPrimary;

    @Option(
            names = "--spool",
            paramLabel = "DIRECTORY",
            description = "directory for data that the target cannot accept yet (default: ${DEFAULT-VALUE})")
    private Path spool = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(
            names = "--spool-max",
            paramLabel = "BYTES",
            description = "maximum spool size per source primary (default: ${DEFAULT-VALUE})")
    private String spoolMax = "16gb";

    @Option(
            names = "--switch",
            paramLabel = "SECONDS",
            description = {
                "cut over: once the target has caught up and matches, pause the source's writers for"
                        + " this long, say when to switch, and exit. The paused writes fail"
            })
    private int switchSeconds;

    @Option(names = "--no-fence", description = "let the source accept writes after --switch, which are not copied")
    private boolean leavesUnfenced;

    @Option(names = "--once", description = "exit when the target has caught up, without pausing writers")
    private boolean once;

    @Option(
            names = "--accept-loss",
            paramLabel = "REASON",
            split = ",",
            description = "let --switch and --once succeed although something was not copied: types, refused, evicted,"
                    + " field-ttls, attributes, idempotent-ids, functions, shield-rules, placement-rules, indexes,"
                    + " commands")
    private Set<Loss> accepted = EnumSet.noneOf(Loss.class);

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "save progress in this file, so that the same command can resume")
    private @Nullable Path state;

    @Option(names = "--json", description = "print the status as JSON, once per second")
    private boolean json;

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description = "serve Prometheus metrics on 127.0.0.1 (default: off)")
    private int metricsPort;

    static ServerOptions source() {
        return ServerOptions.side("from", "the source").required().orVariable("TORC_SYNC_FROM");
    }

    static ServerOptions target() {
        return ServerOptions.side("to", "the target").required().orVariable("TORC_SYNC_TO");
    }

    @Override
    protected int work() throws IOException {
        if (once && switchSeconds > 0) {
            throw terminal.wrongOption("--once and --switch (expected: one of them)");
        }
        if (switchSeconds < 0 || switchSeconds > 3_600) {
            throw terminal.wrongOption("--switch " + switchSeconds + " (expected: 1 to 3600 seconds)");
        }
        if (metricsPort < 0 || metricsPort > 65_535) {
            throw terminal.wrongOption("--metrics-port " + metricsPort + " (expected: 1 to 65535)");
        }
        Filter filter = keys.filter(terminal);
        long rate = terminal.bytes("--max-rate", maxRate);
        long room = Math.max(1 << 20, terminal.bytes("--spool-max", spoolMax));
        if (!Files.isDirectory(spool)) {
            throw terminal.wrongOption("--spool " + spool + " (expected: a directory)");
        }
        AtomicBoolean hasWarned = new AtomicBoolean();
        BehindProxy nodes = new BehindProxy(problem -> {
            if (!hasWarned.getAndSet(true)) {
                tell(problem + ". Until then, all keys are scanned repeatedly, and the lag omits the time of a scan");
            }
        });
        Job job = new Job(
                from.cluster().with(nodes),
                to.cluster(),
                filter,
                !intoData,
                !fromPrimary,
                new RateLimit((double) rate),
                spool,
                room,
                this::tell);
        String sides = (job.from() + " " + job.to()).replaceAll("[\\[\\]]", "");
        StateFile positions = SyncRun.state(
                state,
                "torc-sync 1 " + sides + keys.databaseOption() + (intoData ? " --into-data " : " ")
                        + URLEncoder.encode(keys.pattern(), StandardCharsets.UTF_8));
        Preflight found = Preflight.of(job.from(), job.to(), filter, intoData || positions.existed());
        if (dryRun && found.problem().isEmpty()) {
            try (Audit audit =
                    new Audit(job.from(), job.to(), job.filter()::hasDatabase, true, addsUsers, new Losses())) {
                found.lines().addAll(audit.foresee());
            }
        }
        if (!json) {
            found.lines().forEach(this::print);
        } else if (dryRun || !found.problem().isEmpty()) {
            print(found.json().toString());
        }
        if (!found.problem().isEmpty()) {
            throw new IOException(found.problem());
        }
        return dryRun
                ? ExitCode.OK
                : TargetMonitor.repeat(Integer.MAX_VALUE, this::tell, _ -> follow(job, positions, found));
    }

    private int follow(Job job, StateFile positions, Preflight found) throws IOException {
        TargetCompression.follow(job.from(), job.to(), this::tell);
        Progress progress =
                new Progress(job.from().map().primaries().size(), keys.pattern().isEmpty() ? found.sourceKeys() : 0);
        ProgressLine line = terminal.progress();
        try (Audit audit =
                        new Audit(job.from(), job.to(), job.filter()::hasDatabase, true, addsUsers, progress.losses());
                AdminServer _ = metricsPort == 0 ? null : SyncMetrics.serve(metricsPort, progress);
                Interruption _ = new Interruption(progress::stop)) {
            // Only --once needs a new copy to learn what is still missing. The switch compares all keys.
            List<Matcher> lines = positions.resume(audit, "", loss -> !once || accepted.contains(loss), this::tell);
            SyncRun run = new SyncRun(job, positions, found.targetKeys() > 0 ? lines : List.of(), progress, audit);
            Switch change = new Switch(job, switchSeconds, !leavesUnfenced, accepted, progress, audit);
            change.requirePossible();
            try {
                run.run(() -> show(line, progress), switchSeconds > 0 ? change::run : () -> endOnce(progress));
                if (once && progress.hasEnded()) {
                    audit.run();
                }
            } finally {
                line.end();
                change.resumeUnlessDone();
                progress.losses().lines().forEach(json ? this::tell : this::print);
            }
            String now = change.result();
            if (!now.isEmpty()) {
                print(now);
                positions.delete(); // the target is independent from now on
                terminal.out().flush();
                change.releaseOtherKeys();
            }
            print(json ? progress.json().toString() : "Stopped: " + progress.line());
            if (once) {
                progress.losses().requireOnly(accepted);
            }
            return ExitCode.OK;
        }
    }

    private void endOnce(Progress progress) throws IOException {
        if (once) {
            Switch.awaitCaughtUp(progress);
            progress.end();
        }
    }

    private void print(String text) {
        terminal.println(VisibleText.ofLines(text));
    }

    private void show(ProgressLine line, Progress progress) {
        if (!line.due()) {
            return;
        }
        if (json) {
            print(progress.json().toString());
        } else {
            line.show(progress.line());
        }
    }

    private synchronized void tell(String message) {
        boolean missesDeletes = intoData && message.endsWith(CopyAgainException.AGAIN);
        terminal.fail(message + (missesDeletes ? ". Keys that the source has deleted may stay at the target" : ""));
    }
}
