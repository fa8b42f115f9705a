package dev.torc.server.admin;

import dev.torc.commands.call.ServerState;
import dev.torc.store.KeyCensus;
import dev.torc.store.prefixes.Figure;
import dev.torc.store.prefixes.Prefix;
import dev.torc.store.prefixes.PrefixTotals;
import dev.torc.store.prefixes.PrefixTotals.Sums;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The metrics by key prefix. A scraper is no ACL user, so the labels are {@link PrefixTotals#publicWords}. A replica
 * exports only its reads, so that sums over all nodes are right.
 */
final class PrefixMetrics {
    /** The labels besides each database's remainder. */
    static final int MAX_LABELS = 50;

    /** The share by which a prefix must beat one that has a label. Otherwise the series would change all the time. */
    private static final double HEAD_START = 0.01;

    private final ServerState server;
    private Map<Prefix, Sums> exported = Map.of();
    private long resets;

    PrefixMetrics(ServerState server) {
        this.server = server;
    }

    synchronized void write(Exposition out) {
        boolean isPrimary = server.replication().primary() == null;
        PrefixTotals totals =
                isPrimary ? KeyCensus.take(server.keyspace(), false, server.random()) : new PrefixTotals();
        server.keyspace().addPrefixCounters(totals);
        long resetsNow = server.keyspace().prefixes().resets();
        Map<Prefix, Sums> before = resetsNow == resets ? exported : Map.of();
        resets = resetsNow;
        exported = new HashMap<>();
        for (Map.Entry<Prefix, Sums> row : labeled(totals, before.keySet())) {
            Sums sums = row.getValue();
            // A new label takes its counts out of the remainder. Prometheus would take that drop for a restart.
            if (before.get(row.getKey()) instanceof Sums earlier) {
                Figure.COUNTERS.forEach(figure ->
                        sums.add(figure, (double) Math.max(0, earlier.get(figure) - sums.get(figure))));
            }
            exported.put(row.getKey(), sums);
            write(row.getKey(), sums, isPrimary, out);
        }
    }

    private static List<Map.Entry<Prefix, Sums>> labeled(PrefixTotals totals, Set<Prefix> known) {
        PrefixTotals words = PrefixTotals.publicWords(totals.rows(), known);
        Sums total = new Sums();
        words.forEach((_, sums) -> total.add(sums, 1));
        Set<Prefix> chosen = words.unmerged().stream()
                .filter(row -> !row.getKey().isRemainder())
                .sorted(Comparator.comparingDouble(
                        row -> -row.getValue().shareOf(total) - (known.contains(row.getKey()) ? HEAD_START : 0)))
                .limit(MAX_LABELS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        PrefixTotals labeled = new PrefixTotals();
        words.forEach((word, sums) ->
                labeled.add(chosen.contains(word) ? word : new Prefix(word.db(), Prefix.REMAINDER), sums));
        return labeled.unmerged();
    }

    private static void write(Prefix prefix, Sums sums, boolean isPrimary, Exposition out) {
        String[] labels = {"db", "db" + prefix.db(), "prefix", prefix.text()};
        for (Figure figure : Figure.values()) {
            String name = "torc_prefix_" + figure.field();
            String help = "The " + figure.field().replace('_', ' ') + " of a key prefix, estimated from a sample";
            if (!isPrimary && !figure.isRead()) {
                continue;
            }
            if (Figure.COUNTERS.contains(figure)) {
                out.counter(name + "_total", help, (double) sums.get(figure), labels);
            } else {
                out.gauge(name, help, (double) sums.get(figure), labels);
            }
        }
    }
}
