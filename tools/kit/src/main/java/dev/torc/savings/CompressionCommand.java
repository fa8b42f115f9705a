package dev.torc.savings;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.Json;
import dev.torc.terminal.ProgressLine;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.TextTable;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc compression}. */
@Command(
        name = "compression",
        description = "Estimate what compression would save, on Torc or Redis.",
        footer = {
            "",
            "Reads a random sample of the keys on all primaries, and changes nothing.",
            "To turn compression on, start Torc with --compression yes, or send CONFIG SET compression yes to each node."
        })
public final class CompressionCommand extends TerminalCommand {
    @Mixin
    private ServerOptions server = ServerOptions.server();

    @Option(
            names = "--samples",
            paramLabel = "N",
            description = "maximum number of keys to read (default: ${DEFAULT-VALUE})")
    private int samples = SavingsEstimator.DEFAULT_SAMPLES;

    @Option(names = "--json", description = "print JSON")
    private boolean json;

    @Override
    protected int work() throws IOException {
        requireWithin("--samples", samples, 100, 1_000_000);
        Cluster cluster = server.cluster();
        ProgressLine progress = terminal.progress();
        Savings savings;
        try (ClusterClient client = new ClusterClient(cluster, Duration.ZERO, node -> connect(cluster, node))) {
            savings = SavingsEstimator.estimate(
                    cluster.now().primaries(),
                    (node, database, commands) -> {
                        client.select(database);
                        return client.at(node, open -> open.attemptAll(commands));
                    },
                    samples,
                    done -> progress.showIfDue(() -> "sampled " + Plural.grouped(done, "key")));
        } finally {
            progress.end();
        }
        terminal.println(json ? Json.indented(savings.json()) : text(savings));
        return ExitCode.OK;
    }

    private static NodeClient connect(Cluster cluster, Node node) throws IOException {
        NodeClient client = cluster.access().connect(node);
        client.attempt("CLIENT", "NO-TOUCH", "ON"); // Redis has it since 7.2
        return client;
    }

    private static String text(Savings savings) {
        if (savings.kinds().isEmpty()) {
            return savings.summary();
        }
        TextTable table = TextTable.ofNumbers("kind of key", "keys", "values", "compressed", "ratio");
        Stream.concat(savings.kinds().stream(), Stream.of(savings.total()))
                .forEach(kind -> table.row(
                        kind.pattern(),
                        String.format(Locale.ROOT, "%,.0f", kind.keys()),
                        Quantity.written(kind.plainBytes()),
                        Quantity.written(kind.storedBytes()),
                        String.format(Locale.ROOT, "%.1f", kind.ratio())));
        return table + "\n" + savings.summary() + "\n" + savings.basis();
    }
}
