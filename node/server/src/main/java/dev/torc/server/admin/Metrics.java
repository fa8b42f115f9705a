package dev.torc.server.admin;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.cluster.ClusterFigures;
import dev.torc.commands.feature.server.info.InfoCommand;
import dev.torc.commands.feature.server.info.InfoText;
import dev.torc.commands.feature.server.info.KeyspaceSection;
import dev.torc.commands.feature.server.info.Objectives;
import dev.torc.commands.feature.server.info.Totals;
import dev.torc.commands.feature.stats.CommandLog;
import dev.torc.commands.feature.stats.CommandLogs;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.stats.CommandTimings.Phase;
import dev.torc.commands.feature.stats.EvictionWatch;
import dev.torc.commands.feature.stats.LatencyBuckets;
import dev.torc.commands.feature.stats.LatencyMonitor;
import dev.torc.commands.feature.stats.LoopStats;
import dev.torc.commands.feature.stats.Monitors;
import dev.torc.commands.feature.stats.RegionClocks;
import dev.torc.heap.SharedHeap;
import dev.torc.memory.Heap;
import dev.torc.store.KeyCensus.Group;
import dev.torc.store.KeyClass;
import dev.torc.store.Keyspace;
import dev.torc.store.prefixes.Figure;
import dev.torc.store.prefixes.PrefixTotals;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;

/**
 * The text of {@code /metrics}: redis_exporter's metrics where they have the same meaning, and {@code torc_} ones
 * beyond them.
 */
final class Metrics {
    private static final double NANOS_A_SECOND = 1e9;
    private static final double NANOS_A_MICRO = 1e3;
    private static final double MICROS_A_SECOND = 1e6;
    private static final double MILLIS_A_SECOND = 1e3;
    private static final double[] QUANTILES = {0.5, 0.9, 0.99, 0.999};

    private final ServerState server;
    private final PrefixMetrics prefixes;

    Metrics(ServerState server) {
        this.server = server;
        this.prefixes = new PrefixMetrics(server);
    }

    /** Returns all metrics in Prometheus' text format. */
    String text(long nowMs) {
        Exposition out = new Exposition();
        InfoText info = InfoCommand.all(server, nowMs);
        out.gauge("redis_up", "Whether the server answers", 1);
        instance(info, out);
        InfoMetrics.write(info, out);
        out.gauge(
                "redis_start_time_seconds",
                "When the server was started",
                server.process().startedMs() / MILLIS_A_SECOND);
        out.gauge(
                "redis_config_maxmemory",
                "The setting maxmemory",
                server.settings().memory.maxMemory.longValue());
        out.gauge(
                "redis_config_maxclients",
                "The setting maxclients",
                server.settings().network.maxClients.longValue());
        writes(nowMs, out);
        cluster(out);
        databases(nowMs, out);
        commands(out);
        errors(out);
        slowLog(out);
        events(out);
        memory(out);
        eviction(nowMs, out);
        CurveMetrics.write(server.keyspace().curve().curve(), out);
        prefixes.write(out);
        replication(out);
        regions(nowMs, out);
        objectives(nowMs, out);
        return out.text();
    }

    private static void instance(InfoText info, Exposition out) {
        String[] names = {
            "role",
            "redis_version",
            "torc_version",
            "redis_build_id",
            "redis_mode",
            "os",
            "maxmemory_policy",
            "tcp_port",
            "run_id",
            "process_id",
            "master_replid"
        };
        String[] labels = new String[2 * names.length];
        for (int i = 0; i < names.length; i++) {
            labels[2 * i] = names[i];
            labels[2 * i + 1] = text(info, names[i]);
        }
        out.gauge("redis_instance_info", "Information about the server, in labels", 1, labels);
    }

    private static String text(InfoText info, String name) {
        Number number = info.number(name);
        return number == null ? info.word(name) : number.toString();
    }

    private void cluster(Exposition out) {
        Cluster cluster = server.cluster();
        if (cluster == null) {
            return;
        }
        ClusterFigures now = ClusterFigures.of(cluster.view(), server.settings().cluster);
        out.gauge("redis_cluster_state", "Whether the cluster answers commands with keys", now.up() ? 1 : 0);
        out.gauge("redis_cluster_slots_assigned", "Slots that have a shard", now.slotsAssigned());
        out.gauge("redis_cluster_slots_ok", "Slots that have a primary", now.slotsAssigned() - now.slotsFailed());
        out.gauge("redis_cluster_slots_fail", "Slots whose shard has no primary just now", now.slotsFailed());
        out.gauge("redis_cluster_known_nodes", "Nodes of the cluster", now.nodes());
        out.gauge("redis_cluster_size", "Shards that have slots", now.shards());
        out.gauge("redis_cluster_current_epoch", "Changes of the cluster's topology so far", now.epoch());
        out.gauge("redis_cluster_my_epoch", "Epoch of this node's shard", now.myEpoch());
        CommandSpec get = server.commands().table().own("get");
        boolean refusesReads = get != null && server.replication().refusal(get, server.wallMs()) != null;
        out.gauge(
                "torc_reads_refused",
                "Whether this node refuses reads because it is syncing or cannot bound its staleness",
                refusesReads && cluster.view().myShard() != null ? 1 : 0);
    }

    private void regions(long nowMs, Exposition out) {
        RegionClocks clocks = RegionClocks.of(server);
        for (String source : clocks.outside()) {
            out.gauge(
                    "torc_source_behind_seconds",
                    "Staleness bound for a followed database or other source",
                    clocks.behindMs(source, nowMs) / MILLIS_A_SECOND,
                    "source",
                    source);
        }
        for (String region : clocks.others()) {
            out.gauge(
                    "torc_region_behind_seconds",
                    "Staleness bound for another region's changes",
                    clocks.behindMs(region, nowMs) / MILLIS_A_SECOND,
                    "region",
                    region);
        }
        if (server.replication().primary() != null) {
            return; // replicas hear no confirmations
        }
        for (String region : clocks.others()) {
            out.gauge(
                    "torc_region_unconfirmed_seconds",
                    "How long another region may have been missing local changes",
                    clocks.unconfirmedMs(region, nowMs) / MILLIS_A_SECOND,
                    "region",
                    region);
        }
    }

    private void writes(long nowMs, Exposition out) {
        CommandSpec set = server.commands().table().own("set");
        boolean refused = server.persistence().writeRefusal() != null
                || set != null && server.replication().refusal(set, nowMs) != null;
        boolean isPrimary = server.replication().primary() == null;
        out.gauge(
                "torc_writes_refused",
                "Whether this primary refuses writes: its disk is full, or nobody could acknowledge them",
                isPrimary && refused ? 1 : 0);
    }

    private void databases(long nowMs, Exposition out) {
        Keyspace keyspace = server.keyspace();
        for (int db = 0; db < keyspace.databases(); db++) {
            String name = "db" + db;
            out.gauge("redis_db_keys", "Keys by database", keyspace.size(db), "db", name);
            out.gauge(
                    "redis_db_keys_expiring", "Keys with an expiry by database", keyspace.volatileKeys(db), "db", name);
            if (keyspace.size(db) > 0) {
                double ttlMs = KeyspaceSection.averageTtlMs(server, db, nowMs);
                out.gauge("redis_db_avg_ttl_seconds", "Average time to live", ttlMs / MILLIS_A_SECOND, "db", name);
            }
            double operations = 0;
            for (CommandStats loop : LoopStats.of(server).all()) {
                operations += loop.keys().databaseOperations(db);
            }
            out.counter(
                    "torc_db_operations_total",
                    "Keys used by commands, estimated from a sample",
                    operations,
                    "db",
                    name);
        }
    }

    private void commands(Exposition out) {
        Totals totals = new Totals(server);
        List<CommandSpec> used = totals.commandsUsed();
        for (CommandSpec spec : used) {
            String[] label = {"cmd", spec.fullName()};
            double seconds = totals.micros(spec) / MICROS_A_SECOND;
            long rejected = totals.rejected(spec);
            out.counter("redis_commands_total", "Calls by command", totals.calls(spec), label);
            out.counter("redis_commands_duration_seconds_total", "Time spent by command", seconds, label);
            out.counter("redis_commands_rejected_calls_total", "Calls refused before they ran", rejected, label);
            out.counter("redis_commands_failed_calls_total", "Calls that brought an error", totals.failed(spec), label);
            for (Phase phase : Phase.values()) {
                latencies(totals.latencies(spec, phase), spec, phase, out);
            }
            Histogram execution = totals.latencies(spec, Phase.EXECUTION);
            if (execution.getTotalCount() > 0) {
                percentiles(execution, totals, spec, out);
                buckets(execution, totals, spec, out);
            }
        }
    }

    private static void latencies(Histogram histogram, CommandSpec spec, Phase phase, Exposition out) {
        if (histogram.getTotalCount() == 0) {
            return;
        }
        String name = "torc_command_latency_seconds";
        String help = "Latency by command and phase: queueing before it ran, execution, flush of its reply (sampled)";
        String phaseName = phase.name().toLowerCase(Locale.ROOT);
        String command = spec.fullName();
        for (double quantile : QUANTILES) {
            double seconds = histogram.getValueAtPercentile(quantile * 100) / NANOS_A_SECOND;
            String text = Double.toString(quantile);
            out.summary(name, "", help, seconds, "cmd", command, "phase", phaseName, "quantile", text);
        }
        double sum = histogram.getMean() * histogram.getTotalCount() / NANOS_A_SECOND;
        out.summary(name, "_sum", help, sum, "cmd", command, "phase", phaseName);
        out.summary(name, "_count", help, histogram.getTotalCount(), "cmd", command, "phase", phaseName);
    }

    private void percentiles(Histogram histogram, Totals totals, CommandSpec spec, Exposition out) {
        String name = "redis_latency_percentiles_usec";
        String help = "Latency percentiles by command in microseconds, as INFO latencystats has them";
        for (double percentile :
                server.settings().observability.latencyPercentiles.value()) {
            double micros = histogram.getValueAtPercentile(percentile) / NANOS_A_MICRO;
            out.summary(name, "", help, micros, "cmd", spec.fullName(), "quantile", Exposition.number(percentile));
        }
        out.summary(name, "_sum", help, totals.micros(spec), "cmd", spec.fullName());
        out.summary(name, "_count", help, totals.calls(spec), "cmd", spec.fullName());
    }

    private static void buckets(Histogram histogram, Totals totals, CommandSpec spec, Exposition out) {
        String name = "redis_commands_latencies_usec";
        String help = "Latencies by command in microseconds, as LATENCY HISTOGRAM has them";
        String command = spec.fullName();
        for (LatencyBuckets.Bucket bucket : LatencyBuckets.of(histogram)) {
            String limit = Long.toString(bucket.micros());
            out.histogram(name, "_bucket", help, bucket.calls(), "cmd", command, "le", limit);
        }
        long calls = histogram.getTotalCount();
        out.histogram(name, "_bucket", help, calls, "cmd", command, "le", "+Inf");
        out.histogram(name, "_sum", help, totals.micros(spec), "cmd", command);
        out.histogram(name, "_count", help, calls, "cmd", command);
    }

    private void errors(Exposition out) {
        new Totals(server)
                .errorsByCode()
                .forEach((code, count) ->
                        out.counter("redis_errors_total", "Error replies by their first word", count, "err", code));
    }

    private void slowLog(Exposition out) {
        CommandLog slowLog = CommandLogs.of(server).slow();
        List<CommandLog.Entry> newest = slowLog.newest(1);
        out.gauge("redis_slowlog_length", "Entries of the slow log", slowLog.size());
        out.gauge(
                "redis_slowlog_last_id",
                "Number of the slow log's newest entry",
                newest.isEmpty() ? 0 : newest.getFirst().id());
        out.gauge(
                "redis_last_slow_execution_duration_seconds",
                "Time that the newest entry took",
                newest.isEmpty() ? 0 : newest.getFirst().value() / MICROS_A_SECOND);
    }

    private void events(Exposition out) {
        for (LatencyMonitor.Event event : LatencyMonitor.of(server).events()) {
            String[] label = {"event_name", event.name()};
            long when = event.latest().unixSeconds();
            double seconds = event.latest().ms() / MILLIS_A_SECOND;
            out.gauge("redis_latency_spike_last", "When the event last took long", when, label);
            out.gauge("redis_latency_spike_duration_seconds", "How long it took then", seconds, label);
        }
    }

    private void replication(Exposition out) {
        for (Replication.Replica replica : server.replication().replicas()) {
            String[] labels = {"slave_ip", replica.host(), "slave_port", Integer.toString(replica.port())};
            out.gauge("redis_connected_slave_offset_bytes", "Offset of a replica", replica.offset(), labels);
            out.gauge("redis_connected_slave_lag_seconds", "Since it was heard", replica.lagSeconds(), labels);
            out.gauge("torc_replica_lag_bytes", "Bytes that a replica has yet to apply", replica.lagBytes(), labels);
            out.gauge(
                    "torc_replica_lag_seconds",
                    "A replica's lag in seconds",
                    replica.lagMs() / MILLIS_A_SECOND,
                    labels);
        }
        Replication.Primary primary = server.replication().primary();
        if (primary != null) {
            String[] labels = {"master_host", primary.host(), "master_port", Integer.toString(primary.port())};
            boolean up = primary.link() == Replication.Link.CONNECTED;
            out.gauge("redis_master_link_up", "Whether the link to the primary is up", up ? 1 : 0, labels);
            out.gauge("torc_primary_lag_bytes", "Bytes that this replica has yet to get", primary.lagBytes(), labels);
            out.gauge(
                    "torc_primary_lag_seconds",
                    "Age of the newest state that is complete here; -1 unknown",
                    primary.lagMs() < 0 ? -1 : primary.lagMs() / MILLIS_A_SECOND,
                    labels);
        }
    }

    private void objectives(long nowMs, Exposition out) {
        for (Objectives one : Objectives.of(server, nowMs)) {
            String[] label = {"objective", one.name()};
            out.gauge("torc_objective_target_ratio", "Target share of good events", one.target(), label);
            out.counter("torc_objective_events_total", "Commands or look-ups that count", one.events(), label);
            out.counter("torc_objective_bad_events_total", "Events that missed the objective", one.bad(), label);
            out.gauge(
                    "torc_error_budget_left_ratio",
                    "What is left of the error budget of 30 days, as far as this process has seen them",
                    one.budgetLeft(),
                    label);
        }
    }

    private void eviction(long nowMs, Exposition out) {
        out.gauge(
                "torc_out_of_memory",
                "Whether writes get OOM because nothing can be evicted",
                server.keyspace().memory().isExhausted(nowMs) ? 1 : 0);
        EvictionWatch.of(server).largest().forEach((keyClass, groups) -> largestKeys(keyClass, groups, out));
    }

    /** A scraper is no ACL user, so the labels omit identifiers. */
    private static void largestKeys(KeyClass keyClass, List<Group> groups, Exposition out) {
        PrefixTotals words = PrefixTotals.publicWords(
                groups.stream()
                        .map(group -> Map.entry(group.prefix(), group.sums()))
                        .toList(),
                Set.of());
        words.forEach((word, sums) -> out.gauge(
                "torc_largest_keys_bytes",
                "Bytes of the largest keys and prefixes of a class that uses too much memory",
                (double) sums.get(Figure.BYTES),
                "class",
                keyClass.name().toLowerCase(Locale.ROOT),
                "db",
                "db" + word.db(),
                "keys",
                word.text()));
    }

    private void memory(Exposition out) {
        Keyspace keyspace = server.keyspace();
        ServerProcess process = server.process();
        String help = "Bytes of data by kind";
        out.gauge("torc_memory_bytes", help, keyspace.memory().usedBytes(Heap.RECORDS), "kind", "records");
        out.gauge("torc_memory_bytes", help, keyspace.memory().usedBytes(Heap.INDEX), "kind", "index");
        out.gauge("torc_memory_bytes", help, keyspace.memory().usedBytes(Heap.STRUCTURES), "kind", "structures");
        out.gauge(
                "torc_memory_held_bytes",
                "Bytes in pages that hold data",
                keyspace.memory().heldBytes());
        out.gauge("torc_network_memory_bytes", "Bytes of clients' buffers", process.networkBytes());
        out.gauge("torc_network_memory_max_bytes", "Bytes that clients' buffers may take", process.networkBytesMax());
        out.gauge("torc_java_heap_used_bytes", "Bytes of the Java heap in use", process.heapUsedBytes());
        out.gauge("torc_java_heap_max_bytes", "Bytes that the Java heap may take", process.heapMaxBytes());
        out.counter(
                "torc_java_heap_refusals_total",
                "Allocations that were refused because the Java heap was full",
                SharedHeap.PROCESS.refusals());
        out.gauge("torc_warm", "Whether the process has warmed up since its start", process.isWarm() ? 1 : 0);
        out.gauge("torc_event_loops", "Threads that serve clients", process.eventLoops());
        out.gauge(
                "torc_paused_clients",
                "Clients held by CLIENT PAUSE",
                server.pause().waiting());
        out.gauge(
                "torc_monitors",
                "Clients that watch all commands",
                Monitors.of(server).count());
    }
}
