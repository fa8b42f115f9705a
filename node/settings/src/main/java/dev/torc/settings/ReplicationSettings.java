package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.unsupported;
import static dev.torc.settings.Spec.used;

public final class ReplicationSettings extends SettingGroup {
    private static final long LEAST_BACKLOG = 16 * KB;

    public final ReplicaOfSetting replicaOf;
    public final TextSetting user;
    public final TextSetting password;
    public final BooleanSetting serveStaleData;
    public final BooleanSetting readOnly;
    public final BooleanSetting announced;
    public final TextSetting announceIp;
    public final NumberSetting announcePort;
    public final NumberSetting priority;
    public final NumberSetting pingPeriod;
    public final NumberSetting timeout;
    public final NumberSetting backlogSize;
    public final NumberSetting backlogTtl;
    public final NumberSetting minReplicasToWrite;
    public final NumberSetting minReplicasMaxLag;
    public final NumberSetting minReplicasToAck;
    public final NumberSetting ackTimeout;
    public final ChoiceSetting replicasConfirm;

    ReplicationSettings() {
        super("Replication");
        replicaOf = add(new ReplicaOfSetting(used("replicaof", "The primary to replicate")
                .alsoNamed("slaveof")
                .asImmutable()));
        user = text(used("masteruser", "User for the primary").asSensitive());
        password = text(used("masterauth", "Password for the primary").asSensitive());
        serveStaleData = flag(
                used("replica-serve-stale-data", "Serve reads while the primary is unreachable")
                        .alsoNamed("slave-serve-stale-data"),
                true);
        readOnly = flag(used("replica-read-only", "Refuse writes on a replica").alsoNamed("slave-read-only"), true);
        flag(
                notNeeded("replica-lazy-flush", "Empty a replica in the background before it loads")
                        .alsoNamed("slave-lazy-flush"),
                false);
        flag(
                unsupported("replica-ignore-maxmemory", "Leave eviction to the primary, as Torc always does")
                        .alsoNamed("slave-ignore-maxmemory"),
                true);
        flag(unsupported("replica-ignore-disk-write-errors", "Continue when a replica cannot write to disk"), false);
        announced = flag(used("replica-announced", "List this replica in Sentinel"), true);
        announceIp = text(used("replica-announce-ip", "Announced address").alsoNamed("slave-announce-ip"));
        announcePort = port(used("replica-announce-port", "Announced port").alsoNamed("slave-announce-port"), 0);
        priority = count(
                used("replica-priority", "Priority for promotion; 0: never").alsoNamed("slave-priority"), 100);
        flag(notNeeded("repl-diskless-sync", "Diskless full syncs, which Torc always uses"), true);
        count(notNeeded("repl-diskless-sync-delay", "Seconds to wait for more replicas before a full sync"), 5);
        count(notNeeded("repl-diskless-sync-max-replicas", "Replica count that ends the wait; 0: none"), 0);
        choice(
                notNeeded("repl-diskless-load", "Diskless loading, which Torc always uses"),
                "disabled",
                "disabled",
                "on-empty-db",
                "swapdb",
                "flushdb");
        flag(notNeeded("repl-disable-tcp-nodelay", "Use Nagle's algorithm on replica links"), false);
        pingPeriod = number(
                used("repl-ping-replica-period", "Seconds between a primary's pings")
                        .alsoNamed("repl-ping-slave-period"),
                10,
                1,
                INT_MAX);
        timeout = number(used("repl-timeout", "Replication link timeout in seconds"), 60, 1, INT_MAX);
        backlogSize = memory(used("repl-backlog-size", "Backlog size for reconnecting replicas"), 64 * MB, 1, LONG_MAX)
                .clampedTo(LEAST_BACKLOG, LONG_MAX);
        backlogTtl =
                longCount(used("repl-backlog-ttl", "Seconds to keep the backlog without replicas; 0: forever"), 3600);
        minReplicasToWrite = count(
                used("min-replicas-to-write", "Minimum replicas required to accept writes")
                        .alsoNamed("min-slaves-to-write"),
                0);
        minReplicasMaxLag = count(
                used("min-replicas-max-lag", "Maximum lag in seconds for min-replicas-to-write")
                        .alsoNamed("min-slaves-max-lag"),
                10);
        minReplicasToAck = number(
                own("min-replicas-to-ack", "Replicas that must have a write before its reply is sent"), 0, 0, 64);
        ackTimeout =
                number(own("replica-ack-timeout", "Milliseconds that a reply waits for replicas"), 5000, 1, INT_MAX);
        replicasConfirm = choice(
                own("replicas-confirm", "Which replies wait for in-sync replicas"),
                "auto",
                "auto",
                "none",
                "invalidations",
                "deletes",
                "writes");
        choice(
                unsupported("propagation-error-behavior", "What to do on a replication error"),
                "ignore",
                "ignore",
                "panic",
                "panic-on-replicas");
    }
}
