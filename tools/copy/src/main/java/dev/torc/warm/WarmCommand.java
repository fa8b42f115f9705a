package dev.torc.warm;

import dev.torc.copy.Audit;
import dev.torc.copy.Copier;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.Loss;
import dev.torc.copy.Losses;
import dev.torc.copy.StateFile;
import dev.torc.copy.TargetCompression;
import dev.torc.copy.TargetMonitor;
import dev.torc.copy.scan.Filter;
import dev.torc.copy.scan.FilterOptions;
import dev.torc.copy.scan.KeyFetch;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.KeyScan;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RateLimit;
import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.Problem;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.VisibleText;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code torc warm}: copies the keys of a server or cluster once, one primary after the other, by SCAN.
 *
 * <p>It shares the copier, the audit and the state file with {@code torc sync}, but has a short loop of its own. It
 * must not make the source fork, must never overwrite or delete a key unasked, and must go on in the middle of a copy.
 */
@Command(
        name = "warm",
        description = "Fill a live cache with the keys of another, Torc or Redis.",
        footer = {
            "",
            "TTLs are preserved. Existing keys are left alone, so the target can already be in use.",
            "All databases and functions are copied. For a cluster, give any of its nodes. Examples:",
            "  torc warm --from old:6379 --to new:6379",
            "  torc warm --from old:6379 --to new:6379 --match 'user:*' --max-rate 50mb --state warm.state",
            "  torc warm --from old:6379 --to new:6379 --most-used 100000"
        })
public final class WarmCommand extends TerminalCommand {
    private static final long SAVE_NANOS = 1_000_000_000;
    private static final String DONE = "done";

    /** A key whose type changes so often while it is read is left out. */
    private static final int READS_MAX = 10;

    /** A line of the state file: a primary's address with its database, and its cursor or {@code done}. */
    private static final Pattern LINE = Pattern.compile("(.*) ([0-9]{1,20}|" + DONE + ")");

    @Mixin
    private ServerOptions from = ServerOptions.side("from", "the source").required();

    @Mixin
    private ServerOptions to = ServerOptions.side("to", "the target");

    @Mixin
    private FilterOptions keys = new FilterOptions();

    @Option(
            names = "--most-used",
            paramLabel = "N",
            description = "copy only this many keys: the most frequently used, or the most recent if the source"
                    + " has no counts")
    private int mostUsed;

    @Option(names = "--replace", description = "overwrite existing keys and functions")
    private boolean replaces;

    @Option(names = "--users", description = "create the source's users that the target lacks, with their passwords")
    private boolean addsUsers;

    @Option(
            names = "--skip-unsupported",
            description = "skip values that the target cannot store, and list them at the end")
    private boolean skipsUnsupported;

    @Option(names = "--accept-evictions", description = "succeed although the target evicts keys meanwhile")
    private boolean acceptsEvictions;

    @Option(
            names = "--max-rate",
            paramLabel = "BYTES",
            description = "bytes to copy per second, such as 50mb (default: no limit)")
    private String maxRate = "0";

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "save progress in this file, so that the same command can resume")
    private @Nullable Path state;

    @Override
    protected int work() {
        if (mostUsed < 0 || mostUsed > 10_000_000) {
            throw terminal.wrongOption("--most-used " + mostUsed + " (expected: up to 10000000)");
        }
        if (mostUsed > 0 && state != null) {
            throw terminal.wrongOption("--state is for copies without --most-used");
        }
        RateLimit rate = new RateLimit((double) terminal.bytes("--max-rate", maxRate));
        Filter filter = keys.filter(terminal);
        ProgressLine progress = terminal.progress();
        try {
            Cluster source = from.cluster();
            Cluster target = to.cluster();
            String job = "torc-warm 2 " + source + " " + target + keys.databaseOption() + " " + keys.pattern();
            StateFile file = new StateFile(state, job, LINE, "an address and a cursor");
            return TargetMonitor.repeat(TargetMonitor.COPIES_MAX, terminal::fail, _ -> {
                SortedMap<Integer, Long> databases = filter.databases(source);
                String problem = Copier.missingDatabase(target, databases.keySet(), true);
                if (!problem.isEmpty()) {
                    throw new IOException(problem);
                }
                TargetCompression.follow(source, target, terminal::println);
                Losses losses = new Losses();
                try (Copier copier = new Copier(target, replaces, losses);
                        Audit audit = new Audit(source, target, filter::hasDatabase, replaces, addsUsers, losses)) {
                    new Pass(copier, losses, file, rate).run(source, filter, databases, audit, progress);
                }
                if (losses.count(Loss.EVICTED) > 0 && !acceptsEvictions) {
                    throw new IOException(TargetMonitor.EVICTION_ADVICE);
                }
                return ExitCode.OK;
            });
        } catch (IOException e) {
            progress.end();
            terminal.fail(Problem.of(e)
                    + (state == null || !Files.exists(state) ? "" : ". The same command resumes from here"));
            return ExitCode.SOFTWARE;
        }
    }

    /** One walk over all keys. */
    private final class Pass {
        private final Copier copier;
        private final Losses losses;
        private final StateFile file;
        private final RateLimit rate;

        /** The lines of the state file, by address and database. */
        private final Map<String, String> lines = new LinkedHashMap<>();

        private long savedNanos = System.nanoTime();
        private long seen;
        private long gone;
        private long bytes;

        Pass(Copier copier, Losses losses, StateFile file, RateLimit rate) {
            this.copier = copier;
            this.losses = losses;
            this.file = file;
            this.rate = rate;
        }

        void run(Cluster source, Filter filter, SortedMap<Integer, Long> databases, Audit audit, ProgressLine progress)
                throws IOException {
            audit.run();
            String processes = audit.sourceProcesses(); // SCAN's cursors stay valid only while a server runs
            file.resume(audit, processes, this::accepts, terminal::fail)
                    .forEach(line -> lines.put(line.group(1), line.group()));
            double all = Math.max(1, databases.values().stream().reduce(0L, Long::sum));
            List<Node> primaries = source.map().primaries();
            for (Node node : primaries) {
                try (NodeClient client = source.access().connect(node);
                        KeyFetch fetch = new KeyFetch(client, false)) {
                    MostUsed best = new MostUsed(Math.ceilDiv(mostUsed, primaries.size()));
                    for (int database : databases.keySet()) {
                        String name = client.address() + (database == 0 ? "" : "/" + database);
                        String start = lines.getOrDefault(name, KeyScan.START).replaceFirst(".* ", "");
                        if (start.equals(DONE)) {
                            continue;
                        }
                        filter.scan(node, client, database, start, (page, cursor) -> {
                            seen += Filter.PAGE;
                            progress.showIfDue(() -> ProgressLine.bar(seen / all) + " of the keys" + losses.note());
                            if (mostUsed > 0) {
                                best.look(client, page);
                            } else {
                                copy(client, fetch, page);
                                reached(name, cursor.equals(KeyScan.START) ? DONE : cursor);
                            }
                        });
                    }
                    copy(client, fetch, best.keys());
                }
            }
            copier.finish();
            requireTaken();
            file.delete();
            audit.run();
            if (!audit.sourceProcesses().equals(processes)) {
                throw new IOException("the source has restarted or failed over, so keys may be missing. Start again");
            }
            progress.end();
            PrintWriter out = terminal.out();
            out.print(Plural.grouped(copier.written(), "key") + " copied. "
                    + Plural.grouped(copier.kept(), "was", "were") + " there already");
            out.print(replaces ? "" : copier.kept() == 1 ? " and stayed as it was" : " and stayed as they were");
            out.printf(
                    Locale.ROOT,
                    ", %,d had disappeared meanwhile. %s read.%n",
                    gone,
                    Plural.grouped(bytes, "byte was", "bytes were"));
            losses.lines().forEach(line -> out.println(VisibleText.of(line)));
            out.flush();
        }

        private boolean accepts(Loss loss) {
            return (loss != Loss.TYPES || skipsUnsupported) && (loss != Loss.EVICTED || acceptsEvictions);
        }

        private void copy(NodeClient client, KeyFetch fetch, List<DatabaseKey> left) throws IOException {
            for (int i = 0; i < READS_MAX && !left.isEmpty(); i++) {
                left = fetch.fetch(client, left, value -> {
                    if (value.payload() == null && value.unreadableType().isEmpty()) {
                        gone++;
                        return;
                    }
                    value.writeTo(copier);
                    bytes += value.bytes();
                    rate.take(value.bytes());
                });
            }
            left.forEach(key -> losses.add(Loss.TYPES, key, "it changes whenever it is read"));
            requireTaken();
        }

        private void reached(String name, String cursor) throws IOException {
            if (cursor.equals(DONE) || System.nanoTime() - savedNanos > SAVE_NANOS) {
                copier.finish();
                requireTaken();
                lines.put(name, name + " " + cursor);
                file.save(List.copyOf(lines.values()), losses);
                savedNanos = System.nanoTime();
            }
        }

        private void requireTaken() throws IOException {
            if (losses.count(Loss.REFUSED) > 0) {
                throw new IOException(losses.line(Loss.REFUSED));
            }
            if (losses.count(Loss.TYPES) > 0 && !skipsUnsupported) {
                throw new IOException(losses.line(Loss.TYPES) + " (--skip-unsupported copies all other keys)");
            }
        }
    }
}
