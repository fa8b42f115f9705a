package dev.torc.console.keys;

import static dev.torc.nodes.NodeClient.words;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.console.http.Exchange;
import dev.torc.console.live.Watcher;
import dev.torc.console.users.Commands;
import dev.torc.console.users.User;
import dev.torc.nodes.KeyScan;
import dev.torc.nodes.SlotMap;
import dev.torc.prefixes.PrefixReport;
import dev.torc.prefixes.PrefixSample;
import dev.torc.prefixes.PrefixUsage;
import dev.torc.protocol.client.RespValue;
import dev.torc.terminal.Json;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Serves {@code GET /v1/prefixes}: the report of {@code torc prefixes}, or a sample where no server has one. */
public record PrefixesApi(Watcher watcher) {
    private static final int SAMPLES = 2_000;
    private static final int SAMPLES_MAX = 50_000;
    private static final int PIECE = 500;

    public void serve(Exchange exchange, User user) throws IOException {
        int samples = exchange.number("samples", SAMPLES, SAMPLES_MAX);
        Commands commands = user.commands();
        List<Node> primaries = commands.primaries();
        SlotMap map = commands.cluster().map();
        List<Node> replicas = map.isCluster()
                ? primaries.stream()
                        .flatMap(primary -> map.replicas(primary).stream())
                        .toList()
                : watcher.replicasOfServer();
        PrefixReport report = PrefixReport.collect(primaries, replicas, commands::ask);
        exchange.reply(200, report.hasAnswers() ? report.json("groups", report.rows()) : sample(commands, samples));
    }

    /** SCAN returns keys in the order of their hashes, so the first ones are a fair sample of a database. */
    private static Json sample(Commands commands, int samples) throws IOException {
        List<Database> databases = Database.all(commands);
        long keys = databases.stream().mapToLong(Database::keys).sum();
        PrefixSample sample = new PrefixSample();
        boolean isEstimated = false;
        double largestWeight = 1;
        for (Database database : databases) {
            Commands there = commands.in(database.number());
            long wanted = Math.ceilDiv(samples * database.keys(), Math.max(1, keys));
            KeyScan scan = new KeyScan(List.of(database.node()), null, there::runAt);
            Map<String, byte[]> found = new LinkedHashMap<>(); // SCAN may return a key twice
            while (!scan.isDone() && (found.size() < wanted || keys <= samples)) {
                scan.next(Math.clamp(wanted, 1, PIECE)).forEach(name -> found.put(new String(name, ISO_8859_1), name));
            }
            List<byte[]> names = List.copyOf(found.values());
            isEstimated |= !scan.isDone();
            double weight = scan.isDone() ? 1 : (double) database.keys() / names.size();
            largestWeight = Math.max(largestWeight, weight);
            for (int from = 0; from < names.size(); from += PIECE) {
                measure(there, database, names.subList(from, Math.min(names.size(), from + PIECE)), weight, sample);
            }
        }
        return new Json()
                .put("groups", sample.rows().stream().map(PrefixUsage::json).toList())
                .put("missing", List.of())
                .put("sampled", true)
                .put("estimated", isEstimated)
                .put("weight", largestWeight);
    }

    /** Leaves out keys that have gone, or that the user may not read. */
    private static void measure(Commands there, Database database, List<byte[]> names, double weight, PrefixSample into)
            throws IOException {
        List<RespValue> sizes = there.at(
                database.node(),
                names.stream().map(name -> words("MEMORY", "USAGE", name)).toList());
        for (int i = 0; i < names.size(); i++) {
            if (!sizes.get(i).isError() && !sizes.get(i).isNull()) {
                into.add(database.number(), names.get(i), sizes.get(i).integer(), weight);
            }
        }
    }
}
