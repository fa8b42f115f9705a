package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.environment.Replication.Copy;
import dev.torc.commands.call.environment.Replication.History;
import dev.torc.commands.call.environment.Replication.Link;
import dev.torc.commands.call.environment.Replication.Primary;
import dev.torc.commands.call.environment.Replication.Replica;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.settings.ReplicationSettings;

/** INFO's section about role, replicas and positions: Redis's fields, then Torc's own. */
final class ReplicationSection {
    private ReplicationSection() {}

    static void replication(InfoSource now, InfoText out) {
        Replication replication = now.server().replication();
        ReplicationSettings settings = now.settings().replication;
        History history = replication.history();
        Primary primary = replication.primary();
        out.section("Replication");
        out.field("role", primary == null ? "master" : "slave");
        if (primary != null) {
            primary(primary, history, settings, out);
        }
        int i = 0;
        var replicas = replication.replicas();
        out.field("connected_slaves", replicas.size());
        if (settings.minReplicasToWrite.intValue() > 0 && settings.minReplicasMaxLag.intValue() > 0) {
            out.field("min_slaves_good_slaves", replication.goodReplicas());
        }
        for (Replica replica : replicas) {
            out.field(
                    "slave" + i++,
                    "ip=" + replica.host() + ",port=" + replica.port() + ",state=" + replica.state() + ",offset="
                            + replica.offset() + ",lag=" + replica.lagSeconds() + ",lag_bytes=" + replica.lagBytes()
                            + ",lag_ms=" + replica.lagMs());
        }
        out.field("master_failover_state", replication.failoverState())
                .field("master_replid", history.id())
                .field("master_replid2", history.previousId())
                .field("master_repl_offset", history.offset())
                .field("second_repl_offset", history.previousEnd())
                .field("repl_backlog_active", history.oldest() < 0 ? 0 : 1)
                .field("repl_backlog_size", settings.backlogSize.longValue())
                .field("repl_backlog_first_byte_offset", Math.max(0, history.oldest()))
                .field("repl_backlog_histlen", history.backlogBytes())
                .field("diverged_writes_saved", replication.counts().divergedWrites());
        if (primary != null) {
            out.field("master_lag_bytes", primary.lagBytes())
                    .field("master_lag_ms", primary.lagMs())
                    .field("master_sync_keys_copied", primary.copy().keys())
                    .field("master_link_problem", primary.problem());
        }
        LocalReads reads = LocalReads.of(now.server());
        if (now.server().cluster() != null && reads.isOn()) {
            localReads(reads, replication, out);
        }
    }

    private static void localReads(LocalReads reads, Replication replication, InfoText out) {
        boolean isHeld = reads.holdsLease();
        out.field("read_lease_held", isHeld ? 1 : 0)
                .field("read_lease_problem", isHeld || replication.primary() == null ? "" : reads.whyNoLease())
                .field("read_lease_holders", replication.gate().readLeaseHolders());
        long served = reads.counter(LocalReads.Outcome.SERVED).sum();
        long all = 0;
        for (LocalReads.Outcome outcome : LocalReads.Outcome.values()) {
            long count = reads.counter(outcome).sum();
            out.field(outcome.field(), count);
            all += count;
        }
        out.decimal("local_reads_perc", 100.0 * served / Math.max(1, all));
    }

    private static void primary(Primary primary, History history, ReplicationSettings settings, InfoText out) {
        boolean up = primary.link() == Link.CONNECTED;
        boolean copying = primary.link() == Link.SYNC;
        out.field("master_host", primary.host())
                .field("master_port", primary.port())
                .field("master_link_status", up ? "up" : "down")
                .field("master_last_io_seconds_ago", up ? primary.heardSeconds() : -1)
                .field("master_sync_in_progress", copying ? 1 : 0)
                .field("slave_read_repl_offset", history.offset())
                .field("slave_repl_offset", history.offset());
        if (copying) {
            Copy copy = primary.copy();
            out.field("master_sync_total_bytes", copy.totalBytes())
                    .field("master_sync_read_bytes", copy.readBytes())
                    .field("master_sync_left_bytes", copy.totalBytes() < 0 ? -1 : copy.totalBytes() - copy.readBytes())
                    .decimal("master_sync_perc", copy.percent())
                    .field("master_sync_eta_seconds", copy.secondsLeft());
        }
        if (!up) {
            out.field("master_link_down_since_seconds", primary.downSeconds());
        }
        out.field("slave_priority", settings.priority.intValue())
                .field("slave_read_only", settings.readOnly.isOn() ? 1 : 0)
                .field("replica_announced", settings.announced.isOn() ? 1 : 0);
    }
}
