package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.nodes.LoadMeter;
import dev.torc.nodes.LoadMeter.Reading;
import dev.torc.nodes.LoadMeter.Source;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.load.Outlier;
import dev.torc.topology.load.ShardLoad;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The current load and data size of each shard, and which shards stand out. */
record ShownLoad(List<Reading> readings) {
    /** Measures the load of all shards whose primary is known to answer. */
    static ShownLoad of(ClusterReport report, NodeAccess nodes) throws IOException {
        return new ShownLoad(new LoadMeter(nodes)
                .look(sources(report).stream()
                        .filter(source ->
                                report.pulses().containsKey(source.primary().id()))
                        .toList()));
    }

    /** Returns each shard with its primary, in the topology's order. */
    static List<Source> sources(ClusterReport report) {
        Topology topology = report.topology();
        return topology.shards().stream()
                .map(shard -> new Source(shard, topology.primary(shard)))
                .toList();
    }

    private @Nullable ShardLoad load(Shard shard) {
        return readings.stream()
                .filter(reading -> reading.source().shard().id().equals(shard.id()))
                .findFirst()
                .map(Reading::load)
                .orElse(null);
    }

    private List<Outlier> outliers() {
        return Outlier.among(
                readings.stream().map(Reading::load).filter(Objects::nonNull).toList());
    }

    String operations(Shard shard) {
        ShardLoad load = load(shard);
        return load == null ? "?" : String.format(Locale.ROOT, "%,.0f", load.operations());
    }

    String memory(Shard shard) {
        ShardLoad load = load(shard);
        return load == null
                ? "?"
                : Quantity.written(load.usedBytes())
                        + (load.maxBytes() == 0 ? "" : " of " + Quantity.written(load.maxBytes()));
    }

    /** Returns a line for each problem, with a remedy. */
    List<String> advice() {
        List<String> lines = new ArrayList<>();
        for (Outlier outlier : outliers()) {
            String shard = outlier.load().shard();
            if (outlier.kind() == Outlier.Kind.HOTTER) {
                lines.add(String.format(
                        Locale.ROOT,
                        "%s is hotter than the others: %,.0f operations per second%s, against an average of"
                                + " %,.0f. See what would help: torc cluster rebalance --by load --dry-run",
                        shard,
                        outlier.value(),
                        outlier.load().weight() == 1 ? "" : " for each unit of weight",
                        outlier.others()));
            } else {
                lines.add(String.format(
                        Locale.ROOT,
                        "%s is fuller than the others: %.0f%% of its maxmemory, against an average of %.0f%%."
                                + " TORC BIGKEYS on it lists large keys; torc cluster weight gives it fewer slots.",
                        shard,
                        100 * outlier.value(),
                        100 * outlier.others()));
            }
        }
        readings.stream()
                .filter(reading -> reading.load() == null)
                .findFirst()
                .ifPresent(reading -> lines.add(
                        "The load of " + reading.source().shard().id() + " is not known: " + reading.problem()));
        return lines;
    }

    /** Adds the load of one shard to the JSON output. */
    void addTo(Json data, Shard shard) {
        ShardLoad load = load(shard);
        if (load != null) {
            List<String> standsOut = outliers().stream()
                    .filter(outlier -> outlier.load().equals(load))
                    .map(outlier -> outlier.kind().name())
                    .toList();
            data.put(
                    "load",
                    new Json()
                            .put("operationsPerSecond", Math.round(load.operations()))
                            .put("usedBytes", load.usedBytes())
                            .put("maxBytes", load.maxBytes())
                            .put("standsOut", standsOut));
        }
    }
}
