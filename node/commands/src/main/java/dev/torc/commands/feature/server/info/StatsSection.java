package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.pubsub.Kind;
import dev.torc.commands.feature.pubsub.PubSub;
import dev.torc.commands.feature.stats.Activity;
import dev.torc.commands.feature.stats.HotKeySession;
import dev.torc.commands.feature.stats.HotKeyTracking;
import dev.torc.commands.feature.stats.LoopTraffic;
import dev.torc.commands.feature.stats.Rates;
import dev.torc.commands.feature.stats.Rates.Metric;
import dev.torc.commands.feature.tracking.Tracking;
import dev.torc.commands.feature.users.RefusalLog;
import dev.torc.commands.feature.users.Users;
import dev.torc.store.PartitionStats;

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
        double replicaRate = now.addsReplicas() ? rates.perSecond(Metric.REPLICA_READS) : 0;
        out.section("Stats");
        out.field("total_connections_received", now.server().clients().accepted())
                .field("total_commands_processed", totals.calls())
                .field("instantaneous_ops_per_sec", Math.round(rates.perSecond(Metric.COMMANDS) + replicaRate))
                .field("total_net_input_bytes", totals.traffic(LoopTraffic::inputBytes))
                .field("total_net_output_bytes", totals.traffic(LoopTraffic::outputBytes))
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
                .field("unreplicated_replies", copies.unreplicatedReplies())
                .field("expired_keys", totals.overPartitions(PartitionStats::expired))
                .field("expired_subkeys", totals.overPartitions(PartitionStats::expiredFields))
                .decimal("expired_stale_perc", 0)
                .field("expired_time_cap_reached_count", activity.expirySlicesFull())
                .field("expire_cycle_cpu_milliseconds", activity.expiryNs() / 1_000_000)
                .field("evicted_keys", totals.overPartitions(PartitionStats::evicted))
                .field("evicted_clients", now.server().clients().evicted())
                .field("evicted_scripts", activity.times(Activity.Event.SCRIPT_EVICTED))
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
                .field("total_reads_processed", totals.traffic(LoopTraffic::reads))
                .field("total_writes_processed", totals.traffic(LoopTraffic::writes))
                .zeros(
                        "io_threaded_reads_processed",
                        "io_threaded_writes_processed",
                        "io_threaded_total_prefetch_batches",
                        "io_threaded_total_prefetch_entries")
                .field("client_query_buffer_limit_disconnections", activity.times(Activity.Event.QUERY_BUFFER_LIMIT))
                .field("client_output_buffer_limit_disconnections", activity.times(Activity.Event.OUTPUT_BUFFER_LIMIT))
                .zeros("reply_buffer_shrinks", "reply_buffer_expands");
        eventLoops(totals, rates, out);
        refusals(Users.of(now.server()).log(), out);
        out.field("lock_waits", totals.overPartitions(PartitionStats::lockWaits));
        for (Shortage shortage : Shortage.values()) {
            out.field(shortage.field(), now.server().clients().shortages().times(shortage));
        }
    }

    static void hotKeys(InfoSource now, InfoText out) {
        HotKeySession session = HotKeyTracking.of(now.server()).session();
        out.section("Hotkeys");
        if (session != null) {
            out.field("hotkeys-tracking-active", session.isActive(now.nowMs()) ? 1 : 0);
        }
    }

    private static void eventLoops(Totals totals, Rates rates, InfoText out) {
        double turns = rates.perSecond(Metric.TURNS);
        double turnMicros = turns == 0 ? 0 : rates.perSecond(Metric.BUSY_NS) / turns / 1000;
        out.field("eventloop_cycles", totals.traffic(LoopTraffic::turns))
                .field("eventloop_duration_sum", totals.traffic(LoopTraffic::busyNs) / 1000)
                .field("eventloop_duration_cmd_sum", totals.micros())
                .field("instantaneous_eventloop_cycles_per_sec", Math.round(turns))
                .field("instantaneous_eventloop_duration_usec", Math.round(turnMicros));
    }

    private static void refusals(RefusalLog log, InfoText out) {
        out.field("acl_access_denied_auth", log.count("auth"))
                .field("acl_access_denied_cmd", log.count("command"))
                .field("acl_access_denied_key", log.count("key"))
                .field("acl_access_denied_channel", log.count("channel"))
                .field("acl_access_denied_tls_cert", log.count("tls-cert"))
                .field("acl_access_denied_db", log.count("database"));
    }
}
