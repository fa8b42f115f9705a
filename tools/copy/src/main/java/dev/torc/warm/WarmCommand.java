package dev.torc.warm;

import dev.torc.copy.Audit;
import dev.torc.copy.Copier;
import dev.torc.copy.Losses;
import dev.torc.copy.StateFile;
import dev.torc.copy.scan.FilterOptions;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.RateLimit;
import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.Problem;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Terminal;
import dev.torc.terminal.VisibleText;
import dev.torc.warm.Warming.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc warm}: copies keys from another server or cluster. */
@Command(
        name = "warm",
        description = "Fill a server or a cluster with the keys of another one, Torc or Redis, while both are used.",
        footer = {
            "",
            "Values keep their times to live. Keys that the target has stay as they are, so it may be in use already.",
            "All databases and functions are copied. To name a cluster, name any of its nodes. Examples:",
            "  torc warm --from old:6379 --to new:6379",
            "  torc warm --from old:6379 --to new:6379 --match 'user:*' --max-rate 50mb --state warm.state",
            "  torc warm --from old:6379 --to new:6379 --most-used 100000"
        })
public final class WarmCommand implements Callable<Integer> {
    @Mixin
    private ServerOptions from = ServerOptions.side("from", "the source").required();

    @Mixin
    private ServerOptions to = ServerOptions.side("to", "the target");

    @Mixin
    private FilterOptions keys = new FilterOptions();

    @Option(
            names = "--most-used",
            paramLabel = "N",
            description = "only so many: those used most often, or last if the source does not count uses")
    private int mostUsed;

    @Option(names = "--replace", description = "overwrite keys and functions that the target has")
    private boolean replaces;

    @Option(names = "--users", description = "create the source's users that the target lacks, with their passwords")
    private boolean addsUsers;

    @Option(
            names = "--skip-unsupported",
            description = "leave out keys whose values the target cannot store, and name them at the end")
    private boolean skipsUnsupported;

    @Option(
            names = "--max-rate",
            paramLabel = "BYTES",
            description = "to copy in a second, 50mb for example (default: no limit)")
    private String maxRate = "0";

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "remember there how far it is: the same command goes on after an interruption")
    private @Nullable Path state;

    @Mixin
    private Terminal terminal = new Terminal();

    @Override
    public Integer call() {
        if (mostUsed < 0 || mostUsed > 10_000_000) {
            throw terminal.wrongOption("--most-used " + mostUsed + " (expected: up to 10000000)");
        }
        if (mostUsed > 0 && state != null) {
            throw terminal.wrongOption("--state is for copies without --most-used");
        }
        RateLimit rate = new RateLimit((double) terminal.bytes("--max-rate", maxRate));
        Job job = new Job(keys.filter(terminal), mostUsed, skipsUnsupported, rate);
        ProgressLine progress = terminal.progress();
        try {
            warm(job, from.cluster(), to.cluster(), progress);
            return ExitCode.OK;
        } catch (IOException e) {
            progress.end();
            terminal.fail(Problem.of(e)
                    + (state == null || !Files.exists(state) ? "" : ". The same command goes on from here"));
            return ExitCode.SOFTWARE;
        }
    }

    private void warm(Job job, Cluster source, Cluster target, ProgressLine progress) throws IOException {
        StateFile cursors = Warming.state(
                state, "torc-warm 2 " + source + " " + target + keys.databaseOption() + " " + keys.pattern());
        SortedMap<Integer, Long> databases = job.filter().databases(source);
        String problem = Copier.missingDatabase(target, databases.keySet());
        if (!problem.isEmpty()) {
            throw new IOException(problem);
        }
        Losses losses = new Losses();
        try (Copier copier = new Copier(target, replaces, losses);
                Audit audit = new Audit(source, target, replaces, addsUsers, losses)) {
            Warming warming = new Warming(
                    job,
                    copier,
                    losses,
                    cursors,
                    part -> progress.showIfDue(() -> ProgressLine.bar(part) + " of the keys" + losses.note()));
            audit.run();
            warming.run(source, databases);
            audit.run();
            progress.end();
            terminal.out()
                    .printf(
                            Locale.ROOT,
                            "%,d keys copied. %,d were there already%s, %,d had ended meanwhile. %,d bytes were read.%n",
                            copier.written(),
                            copier.kept(),
                            replaces ? "" : " and stayed as they were",
                            warming.gone(),
                            warming.bytes());
            losses.lines().forEach(line -> terminal.out().println(VisibleText.of(line)));
            terminal.out().flush();
        }
    }
}
