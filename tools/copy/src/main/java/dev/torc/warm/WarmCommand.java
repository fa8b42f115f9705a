package dev.torc.warm;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Problem;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.Terminal;
import dev.torc.warm.Warming.Job;
import dev.torc.warm.Warming.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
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
            "All databases are copied; a cluster has only database 0. To name a cluster, name any of its nodes. Examples:",
            "  torc warm --from old:6379 --to new:6379",
            "  torc warm --from old:6379 --to new:6379 --match 'user:*' --max-rate 50mb --state warm.state",
            "  torc warm --from old:6379 --to new:6379 --most-used 100000"
        })
public final class WarmCommand implements Callable<Integer> {
    @Option(names = "--from", paramLabel = "HOST:PORT", required = true, description = "server that has the keys")
    private String from = "";

    @Option(names = "--to", paramLabel = "HOST:PORT", description = "server that gets them (default: ${DEFAULT-VALUE})")
    private String to = "127.0.0.1:6379";

    @Option(names = "--db", paramLabel = "N", description = "only this database (default: all)")
    private @Nullable Integer database;

    @Option(names = "--match", paramLabel = "PATTERN", description = "only keys like this, as in SCAN")
    private String pattern = "";

    @Option(
            names = "--most-used",
            paramLabel = "N",
            description = "only so many: those used most often, or last if the source does not count uses")
    private int mostUsed;

    @Option(names = "--replace", description = "overwrite keys that the target has")
    private boolean replaces;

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

    @Option(
            names = "--from-password-file",
            paramLabel = "FILE",
            description = "its first line is the source's password")
    private @Nullable Path fromPassword;

    @Option(names = "--to-password-file", paramLabel = "FILE", description = "its first line is the target's password")
    private @Nullable Path toPassword;

    @Option(
            names = "--from-tls-trusted",
            paramLabel = "FILE",
            description = "read over TLS; this PEM file has the certificates to know the source by")
    private @Nullable Path fromTrusted;

    @Option(
            names = "--from-tls-keys",
            paramLabel = "FILE",
            description = "PEM file with a certificate and its key, if the source wants one")
    private @Nullable Path fromKeys;

    @Option(names = "--to-tls-trusted", paramLabel = "FILE", description = "the same for the target")
    private @Nullable Path toTrusted;

    @Option(names = "--to-tls-keys", paramLabel = "FILE", description = "the same for the target")
    private @Nullable Path toKeys;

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
        if (database != null && database < 0) {
            throw terminal.wrongOption("--db " + database + " (expected: 0 or more)");
        }
        Job job = new Job(database, pattern, mostUsed, replaces, skipsUnsupported, rate());
        ProgressLine progress = terminal.progress();
        try {
            NodeAccess source = NodeAccess.of(fromPassword, fromKeys, fromTrusted);
            NodeAccess target = NodeAccess.of(toPassword, toKeys, toTrusted);
            String only = database == null ? "" : " --db " + database;
            Cursors cursors = new Cursors(state, "torc-warm 2 " + from + " " + to + only + " " + pattern);
            Result result = new Warming(job, source, owners("--from", from, source), cursors, part -> {
                        if (progress.due()) {
                            progress.show(ProgressLine.bar(part) + " of the keys");
                        }
                    })
                    .into(target, owners("--to", to, target));
            progress.end();
            terminal.out()
                    .printf(
                            Locale.ROOT,
                            "%,d keys copied. %,d were there already%s, %,d had ended meanwhile. %,d bytes were read.%n",
                            result.copied(),
                            result.kept(),
                            replaces ? "" : " and stayed as they were",
                            result.gone(),
                            result.bytes());
            if (result.unsupported().count() > 0) {
                terminal.out()
                        .printf(
                                Locale.ROOT,
                                "%,d keys were left out, because the target cannot store their values: %s%n",
                                result.unsupported().count(),
                                result.unsupported());
            }
            terminal.out().flush();
            return ExitCode.OK;
        } catch (IOException e) {
            progress.end();
            String problem = Problem.of(e);
            String hint = problem.contains("Bad data format") ? " (--skip-unsupported copies all other keys)" : "";
            terminal.fail(problem + hint + (state == null ? "" : ". The same command goes on from here"));
            return ExitCode.SOFTWARE;
        }
    }

    private AskedOwners owners(String option, String address, NodeAccess access) {
        try {
            return AskedOwners.at(access, address);
        } catch (IllegalArgumentException e) {
            throw terminal.wrongOption(option + " " + e.getMessage());
        }
    }

    private long rate() {
        try {
            return Quantity.bytes(maxRate);
        } catch (IllegalArgumentException e) {
            throw terminal.wrongOption("--max-rate " + maxRate + " (expected: bytes a second, 50mb for example)");
        }
    }
}
