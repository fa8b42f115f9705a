package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.notYet;
import static dev.torc.settings.Spec.own;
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
        replicaOf = add(new ReplicaOfSetting(
                used("replicaof", "The primary to copy").alsoNamed("slaveof").asImmutable()));
        user = text(used("masteruser", "User to log in with there").asSensitive());
        password = text(used("masterauth", "Password to log in with there").asSensitive());
        serveStaleData = flag(
                used("replica-serve-stale-data", "Answer also while the primary is away")
                        .alsoNamed("slave-serve-stale-data"),
                true);
        readOnly = flag(used("replica-read-only", "Refuse writes on a replica").alsoNamed("slave-read-only"), true);
        flag(
                notNeeded("replica-lazy-flush", "Empty a replica in the background before it loads")
                        .alsoNamed("slave-lazy-flush"),
                false);
        flag(
                notNeeded("replica-ignore-maxmemory", "Leave eviction to the primary, as a replica always does here")
                        .alsoNamed("slave-ignore-maxmemory"),
                true);
        flag(notYet("replica-ignore-disk-write-errors", "Go on when a replica cannot write to its disk"), false);
        announced = flag(used("replica-announced", "Be seen in a Sentinel's list"), true);
        announceIp =
                text(used("replica-announce-ip", "Address to be reached at").alsoNamed("slave-announce-ip"));
        announcePort =
                port(used("replica-announce-port", "Port to be reached at").alsoNamed("slave-announce-port"), 0);
        priority = count(
                used("replica-priority", "Rank when a primary is chosen; 0: never")
                        .alsoNamed("slave-priority"),
                100);
        flag(notNeeded("repl-diskless-sync", "Send a first copy without a file, as is always done here"), true);
        count(notNeeded("repl-diskless-sync-delay", "Seconds to wait for more replicas before that"), 5);
        count(
                notNeeded(
                        "repl-diskless-sync-max-replicas", "Replicas for which not to wait longer; 0: no such number"),
                0);
        choice(
                notNeeded("repl-diskless-load", "Load a first copy without a file, as is always done here"),
                "disabled",
                "disabled",
                "on-empty-db",
                "swapdb",
                "flushdb");
        flag(notNeeded("repl-disable-tcp-nodelay", "Let the system gather small packets to replicas"), false);
        pingPeriod = number(
                used("repl-ping-replica-period", "Seconds between a primary's pings")
                        .alsoNamed("repl-ping-slave-period"),
                10,
                1,
                INT_MAX);
        timeout = number(used("repl-timeout", "Seconds without a word until a link counts as broken"), 60, 1, INT_MAX);
        backlogSize = memory(used("repl-backlog-size", "Changes kept for replicas that return"), 64 * MB, 1, LONG_MAX)
                .clampedTo(LEAST_BACKLOG, LONG_MAX);
        backlogTtl = longCount(used("repl-backlog-ttl", "Seconds to keep them without any replica; 0: always"), 3600);
        minReplicasToWrite = count(
                used("min-replicas-to-write", "Replicas without which writes are refused")
                        .alsoNamed("min-slaves-to-write"),
                0);
        minReplicasMaxLag = count(
                used("min-replicas-max-lag", "Seconds a replica may lag to count there")
                        .alsoNamed("min-slaves-max-lag"),
                10);
        minReplicasToAck = number(
                own("min-replicas-to-ack", "Replicas that must have a write before its reply is sent"), 0, 0, 64);
        ackTimeout = number(
                own(
                        "replica-ack-timeout",
                        "Milliseconds that such a reply waits before the client hears that it waits in vain"),
                5000,
                1,
                INT_MAX);
        replicasConfirm = choice(
                own("replicas-confirm", "Which replies wait until the replicas that keep up have their changes"),
                "invalidations",
                "none",
                "invalidations",
                "deletes",
                "writes");
        choice(
                notYet("propagation-error-behavior", "What a change that cannot be replicated does"),
                "ignore",
                "ignore",
                "panic",
                "panic-on-replicas");
    }
}
