package dev.torc.prefixes;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.ServerOptions;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespValue;
import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.Screen;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.TextTable;
import dev.torc.terminal.VisibleText;
import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc prefixes}. */
@Command(
        name = "prefixes",
        description = "Show memory, hit ratio and evictions by key prefix.",
        footer = {
            "",
            "Sums all shards, and includes the reads at replicas. Large figures are estimated from a sample.",
            "Counters run from each node's start or CONFIG RESETSTAT. The row * has the keys without another row."
        })
public final class PrefixesCommand extends TerminalCommand {
    private static final int ANSWER_MS = 5_000;
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** A picture that is taller than the terminal cannot be redrawn. */
    private static final int WATCHED_ROWS = 20;

    private static final Pattern REPLICA = Pattern.compile("(?m)^slave\\d+:ip=([^,]+),port=(\\d{1,5}),");

    /** The columns, each with its order. The largest figure comes first, except for the hit ratio. */
    private enum Column {
        PREFIX(Comparator.comparing(PrefixUsage::prefix), ""),
        DATABASE(Comparator.comparingInt(PrefixUsage::database), "db"),
        KEYS(descending(PrefixUsage::keys), ""),
        MEMORY(descending(PrefixUsage::bytes), "bytes"),
        UNEVICTABLE(descending(PrefixUsage::unevictableShare), ""),
        HIT_RATIO(Comparator.comparingDouble(PrefixUsage::hitRatio), ""),
        READS(descending(PrefixUsage::reads), ""),
        HITS(descending(PrefixUsage::hits), ""),
        MISSES(descending(PrefixUsage::misses), ""),
        EVICTIONS(descending(PrefixUsage::evictions), ""),
        EXPIRATIONS(descending(PrefixUsage::expirations), "");

        @SuppressWarnings("ImmutableEnumChecker") // the comparators have no state
        private final Comparator<PrefixUsage> order;

        private final String alias;

        Column(Comparator<PrefixUsage> order, String alias) {
            this.order = order;
            this.alias = alias;
        }

        private static Comparator<PrefixUsage> descending(ToDoubleFunction<PrefixUsage> figure) {
            return Comparator.comparingDouble(row -> -figure.applyAsDouble(row));
        }

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Mixin
    private ServerOptions server = ServerOptions.server();

    @Option(
            names = "--sort",
            paramLabel = "COLUMN",
            description = "prefix, database, keys, memory, unevictable, hit-ratio (lowest first), reads, hits, misses,"
                    + " evictions or expirations (default: ${DEFAULT-VALUE})")
    private String sort = "memory";

    @Option(names = "--watch", description = "show current rates every two seconds, until interrupted")
    private boolean watch;

    @Option(names = "--json", description = "print JSON; with --watch, one line of the counters each time")
    private boolean json;

    @Override
    protected int work() throws IOException, InterruptedException {
        Comparator<PrefixUsage> order = column().order;
        Cluster cluster = server.cluster();
        PrefixReport report = collect(cluster, cluster.now());
        if (!report.hasAnswers()) {
            throw new IOException(
                    report.missing().stream().map(Object::toString).collect(Collectors.joining("; ")));
        }
        if (watch) {
            watch(cluster, report, order);
        } else if (json) {
            terminal.println(Json.indented(report.json("prefixes", sorted(report, order))));
        } else {
            lines(report, order, 0).forEach(terminal::println);
        }
        return ExitCode.OK;
    }

    private Column column() {
        String wanted = sort.toLowerCase(Locale.ROOT).replaceAll("[_ ]", "-");
        return Stream.of(Column.values())
                .filter(column -> column.word().equals(wanted) || !wanted.isEmpty() && column.alias.equals(wanted))
                .findAny()
                .orElseThrow(() -> terminal.wrongOption("--sort " + sort + " (expected: one of "
                        + Stream.of(Column.values()).map(Column::word).collect(Collectors.joining(", ")) + ")"));
    }

    private void watch(Cluster cluster, PrefixReport first, Comparator<PrefixUsage> order)
            throws IOException, InterruptedException {
        Screen screen = new Screen(terminal.out());
        SlotMap map = cluster.map();
        PrefixReport before = first;
        long beforeNs = System.nanoTime();
        while (!terminal.out().checkError()) {
            Thread.sleep(INTERVAL);
            try {
                map = cluster.now();
            } catch (IOException _) {
                // During a failover, the last map serves, and the report names the nodes that are missing.
            }
            PrefixReport now = collect(cluster, map);
            long nowNs = System.nanoTime();
            if (json) {
                terminal.println(Json.line(now.json("prefixes", sorted(now, order))));
            } else {
                screen.show(lines(now.since(before), order, (nowNs - beforeNs) / 1e9));
            }
            before = now;
            beforeNs = nowNs;
        }
    }

    private static PrefixReport collect(Cluster cluster, SlotMap map) throws IOException {
        NodeAccess access = cluster.access();
        List<Node> primaries = map.primaries();
        List<Node> replicas = map.isCluster()
                ? primaries.stream()
                        .flatMap(primary -> map.replicas(primary).stream())
                        .toList()
                : standaloneReplicas(access, primaries.getFirst());
        return PrefixReport.collect(primaries, replicas, (node, command) -> {
            try (NodeClient client = access.connect(node, ANSWER_MS)) {
                return client.attempt((Object[]) command);
            }
        });
    }

    /** Returns none for a user who may not run INFO. */
    private static List<Node> standaloneReplicas(NodeAccess access, Node primary) {
        List<Node> replicas = new ArrayList<>();
        try (NodeClient client = access.connect(primary, ANSWER_MS)) {
            RespValue info = client.attempt("INFO", "replication");
            for (Matcher replica = REPLICA.matcher(info.text()); replica.find(); ) {
                replicas.add(access.node(replica.group(1), Integer.parseInt(replica.group(2))));
            }
        } catch (IOException _) {
            // The report names a primary that does not answer.
        }
        return replicas;
    }

    private static List<PrefixUsage> sorted(PrefixReport report, Comparator<PrefixUsage> order) {
        return report.rows().stream().sorted(order).toList();
    }

    /** @param seconds the time in which the counters have grown, to show rates; 0 to show the counters */
    private static List<String> lines(PrefixReport report, Comparator<PrefixUsage> order, double seconds) {
        List<PrefixUsage> rows = sorted(report, order);
        int shown = seconds == 0 ? rows.size() : Math.min(rows.size(), WATCHED_ROWS);
        String unit = seconds == 0 ? "" : "/s";
        double divisor = seconds == 0 ? 1 : seconds;
        TextTable table = TextTable.ofNumbers(
                "prefix",
                "db",
                "keys",
                "memory",
                "unevictable",
                "hit ratio",
                "reads" + unit,
                "evictions" + unit,
                "expirations" + unit);
        for (PrefixUsage row : rows.subList(0, shown)) {
            table.row(
                    row.prefix(),
                    Integer.toString(row.database()),
                    number((double) row.keys()),
                    Quantity.written((double) row.bytes()),
                    percent("%.0f%%", row.unevictableShare()),
                    percent("%.1f%%", row.hitRatio()),
                    number(row.reads() / divisor),
                    number(row.evictions() / divisor),
                    number(row.expirations() / divisor));
        }
        List<String> lines = new ArrayList<>(
                rows.isEmpty() ? List.of("No prefix that this user may read has keys or reads.") : table.lines());
        if (shown < rows.size()) {
            lines.add("and " + (rows.size() - shown) + " more; --sort chooses which are shown");
        }
        report.missing().forEach(node -> lines.add(VisibleText.of("Not included: " + node)));
        return lines;
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value > 0 && value < 1 ? "%.1f" : "%,.0f", value);
    }

    private static String percent(String format, double share) {
        return Double.isNaN(share) ? "-" : String.format(Locale.ROOT, format, 100 * share);
    }
}
