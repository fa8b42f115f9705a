package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.pubsub.Kind;
import dev.torc.commands.feature.pubsub.PubSub;
import dev.torc.commands.feature.stats.Activity;
import dev.torc.commands.feature.stats.Rates;
import dev.torc.commands.feature.stats.Rates.Metric;
import dev.torc.commands.feature.tracking.Tracking;

/** INFO's section of counters since the start or CONFIG RESETSTAT. */
final class StatsSection {
    private static final double KB = 1024;

    private StatsSection() {}

    static void stats(InfoSource now, InfoText out) {
        Totals totals = now.totals();
        Activity activity = Activity.of(now.server());
        Rates rates = activity.rates();
        Replication.Counts copies = now.server().replication().counts();
        PubSub channels = PubSub.of(now.server());
        Tracking tracking = KeyWatch.of(now.server()).tracking();
        out.section("Stats");
        out.field("total_connections_received", now.server().clients().accepted())
                .field("total_commands_processed", totals.calls())
                .field("instantaneous_ops_per_sec", Math.round(rates.perSecond(Metric.COMMANDS)))
                .field("total_net_input_bytes", totals.inputBytes())
                .field("total_net_output_bytes", totals.outputBytes())
                .field("total_net_repl_input_bytes", copies.bytesIn())
                .field("total_net_repl_output_bytes", copies.bytesOut())
                .decimal("instantaneous_input_kbps", rates.perSecond(Metric.INPUT_BYTES) / KB)
                .decimal("instantaneous_output_kbps", rates.perSecond(Metric.OUTPUT_BYTES) / KB)
                .decimal("instantaneous_input_repl_kbps", 0)
                .decimal("instantaneous_output_repl_kbps", 0)
                .field("rejected_connections", now.server().clients().refused())
                .field("sync_full", copies.fullCopies())
                .field("sync_partial_ok", copies.continued())
                .field("sync_partial_err", copies.refused())
                .field("expired_keys", totals.expired())
                .field("expired_subkeys", totals.expiredFields())
                .decimal("expired_stale_perc", 0)
                .field("expired_time_cap_reached_count", activity.expirySlicesFull())
                .field("expire_cycle_cpu_milliseconds", activity.expiryNs() / 1_000_000)
                .field("evicted_keys", totals.evicted())
                .field("evicted_clients", now.server().clients().evicted())
                .field("total_eviction_exceeded_time", 0)
                .field("current_eviction_exceeded_time", 0)
                .field("keyspace_hits", totals.hits())
                .field("keyspace_misses", totals.misses())
                .field("pubsub_channels", channels.count(Kind.CHANNEL))
                .field("pubsub_patterns", channels.count(Kind.PATTERN))
                .field("pubsubshard_channels", channels.count(Kind.SHARD_CHANNEL))
                .zeros("latest_fork_usec", "total_forks", "migrate_cached_sockets", "slave_expires_tracked_keys")
                .field("active_defrag_hits", activity.compactionMoves())
                .zeros(
                        "active_defrag_misses",
                        "active_defrag_key_hits",
                        "active_defrag_key_misses",
                        "total_active_defrag_time",
                        "current_active_defrag_time")
                .field("tracking_total_keys", tracking.keys())
                .field("tracking_total_items", tracking.items())
                .field("tracking_total_prefixes", tracking.prefixes())
                .field("unexpected_error_replies", 0)
                .field("total_error_replies", totals.errorReplies())
                .field("dump_payload_sanitizations", 0)
                .field("total_reads_processed", totals.reads())
                .field("total_writes_processed", totals.writes())
                .zeros(
                        "io_threaded_reads_processed",
                        "io_threaded_writes_processed",
                        "reply_buffer_shrinks",
                        "reply_buffer_expands")
                .field("lock_waits", totals.lockWaits());
    }
}
