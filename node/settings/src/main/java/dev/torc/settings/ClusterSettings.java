package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.unsupported;
import static dev.torc.settings.Spec.used;

public final class ClusterSettings extends SettingGroup {
    public final BooleanSetting enabled;
    public final TextSetting managers;
    public final TextSetting name;
    public final TextSetting password;
    public final TextSetting extraPassword;
    public final TextSetting tlsKeys;
    public final TextSetting tlsTrusted;
    public final TextSetting zone;
    public final TextSetting machine;
    public final NumberSetting nodeNumber;
    public final NumberSetting databases;
    public final NumberSetting wholeDatabases;
    public final NumberSetting nodeTimeout;
    public final TextSetting announceIp;
    public final TextSetting announceHostname;
    public final NumberSetting announcePort;
    public final NumberSetting announceTlsPort;
    public final ChoiceSetting preferredEndpointType;
    public final BooleanSetting requireFullCoverage;
    public final BooleanSetting allowReadsWhenDown;
    public final BooleanSetting localReads;
    public final BooleanSetting noFailover;
    public final BooleanSetting multiSlotCommands;
    public final SlotStatsSetting slotStats;

    ClusterSettings() {
        super("Cluster");
        managers = text(own(
                "cluster-managers",
                "Managers of the cluster to join: host1:2181,host2:2181; empty: standalone. CONFIG SET"
                        + " can update their addresses"));
        name = text(own("cluster-name", "Cluster name").asImmutable(), "torc", TextSetting.Rule.ANY);
        password = text(own("cluster-password", "Password for the managers").asSensitive());
        extraPassword =
                text(own("cluster-extra-password", "Second cluster password that this node accepts during a rotation")
                        .asSensitive());
        tlsKeys = text(
                own("cluster-tls-keys", "PEM file with the client certificate and key for the managers; empty: no TLS")
                        .asImmutable());
        tlsTrusted = text(own("cluster-tls-trusted", "PEM file with the CA certificates for the managers")
                .asImmutable());
        zone = text(own("zone", "This node's availability zone, for replica placement and local reads")
                .alsoNamed("availability-zone")
                .asImmutable());
        machine = text(own("machine", "This node's machine, for replica placement; empty: derived from its address")
                .asImmutable());
        nodeNumber = number(
                own("cluster-node-number", "This node's ordinal, for torc cluster resize --keep-nodes; -1: none")
                        .asImmutable(),
                -1,
                -1,
                INT_MAX);
        enabled = flag(
                notNeeded("cluster-enabled", "Accepted as yes only with cluster-managers")
                        .asImmutable(),
                false);
        text(notNeeded("cluster-config-file", "Cluster state file").asImmutable(), "nodes.conf", TextSetting.Rule.ANY);
        databases = number(
                used("cluster-databases", "Number of databases in a cluster; must match on all nodes")
                        .asImmutable(),
                1,
                1,
                INT_MAX);
        wholeDatabases = number(
                own(
                                "cluster-whole-databases",
                                "Number of databases pinned to one shard, numbered from 16; must match on all nodes")
                        .asImmutable(),
                0,
                0,
                256);
        slotStats = add(new SlotStatsSetting(
                used("cluster-slot-stats-enabled", "Extra metrics for CLUSTER SLOT-STATS; yes: all")));
        nodeTimeout = longCount(
                used(
                        "cluster-node-timeout",
                        "Only compared with the cluster-wide value, which torc cluster node-timeout sets"),
                15000);
        port(notNeeded("cluster-port", "Cluster bus port").asImmutable(), 0);
        announceIp = text(used("cluster-announce-ip", "Announced address; empty: as seen by the managers"));
        announceHostname = text(used("cluster-announce-hostname", "Announced host name"), TextSetting.Rule.HOST_NAME);
        announcePort = port(used("cluster-announce-port", "Announced port; 0: the listening port"), 0);
        announceTlsPort = port(used("cluster-announce-tls-port", "Announced TLS port"), 0);
        port(notNeeded("cluster-announce-bus-port", "Announced cluster bus port"), 0);
        preferredEndpointType = choice(
                used("cluster-preferred-endpoint-type", "Endpoint type given to clients"),
                "ip",
                "ip",
                "hostname",
                "unknown-endpoint");
        requireFullCoverage =
                flag(used("cluster-require-full-coverage", "Refuse all commands while any slot is unserved"), true);
        allowReadsWhenDown = flag(
                used(
                        "cluster-allow-reads-when-down",
                        "Serve reads while the cluster is down, or this node cannot bound its staleness"),
                false);
        localReads = flag(
                own("local-reads", "Make reads at replicas linearizable; writes wait for them. See local-reads.md"),
                false);
        multiSlotCommands = flag(
                own(
                        "cluster-multi-slot-commands",
                        "Allow cross-slot commands if one node owns all the slots; see cluster-clients.md"),
                false);
        flag(
                unsupported("cluster-allow-pubsubshard-when-down", "Allow sharded pub/sub while the cluster is down"),
                true);
        noFailover = flag(
                used("cluster-replica-no-failover", "Like replica-priority 0; see clusters.md")
                        .alsoNamed("cluster-slave-no-failover"),
                false);
        count(
                notNeeded("cluster-replica-validity-factor", "Maximum staleness for promotion; 0: no limit")
                        .alsoNamed("cluster-slave-validity-factor"),
                10);
        flag(notNeeded("cluster-allow-replica-migration", "Move replicas to primaries that have none"), true);
        count(notNeeded("cluster-migration-barrier", "Replicas that a primary keeps during such moves"), 1);
        memory(
                notNeeded("cluster-link-sendbuf-limit", "Send buffer limit per node link; 0: no limit"),
                0,
                0,
                NumberSetting.UNBOUNDED);
    }
}
