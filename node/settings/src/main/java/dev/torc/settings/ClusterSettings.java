package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.notYet;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.used;

public final class ClusterSettings extends SettingGroup {
    public final BooleanSetting enabled;
    public final TextSetting managers;
    public final TextSetting name;
    public final TextSetting password;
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
    public final BooleanSetting multiSlotCommands;
    public final SlotStatsSetting slotStats;

    ClusterSettings() {
        super("Cluster");
        managers = text(
                own(
                        "cluster-managers",
                        "Managers of the cluster to be a node of, host1:2181,host2:2181; empty: none. CONFIG SET can update their addresses"));
        name = text(own("cluster-name", "Name of that cluster").asImmutable(), "torc", TextSetting.Rule.ANY);
        password = text(own("cluster-password", "Password of the managers' coordination service")
                .asImmutable()
                .asSensitive());
        tlsKeys = text(own(
                        "cluster-tls-keys",
                        "PEM file with certificate and key for connections to the managers; empty: not encrypted")
                .asImmutable());
        tlsTrusted = text(own("cluster-tls-trusted", "PEM file with the certificates to know the managers by")
                .asImmutable());
        zone = text(own(
                        "zone",
                        "Part of the data centre, or of the world, that this node is in; replicas go to others, and"
                                + " clients may read nearby")
                .alsoNamed("availability-zone")
                .asImmutable());
        machine = text(own(
                        "machine",
                        "Name of the machine that this node runs on; replicas go to others. Empty: its address tells")
                .asImmutable());
        nodeNumber = number(
                own("cluster-node-number", "Number of this node from 0, for torc cluster resize --keep-nodes; -1: none")
                        .asImmutable(),
                -1,
                -1,
                INT_MAX);
        enabled = flag(
                notNeeded("cluster-enabled", "Redis's switch; here cluster-managers makes a server a node of a cluster")
                        .asImmutable(),
                false);
        text(
                notNeeded("cluster-config-file", "File of the node's knowledge").asImmutable(),
                "nodes.conf",
                TextSetting.Rule.ANY);
        databases = number(
                used("cluster-databases", "Databases of a cluster, the same on all nodes")
                        .asImmutable(),
                1,
                1,
                INT_MAX);
        wholeDatabases = number(
                own(
                                "cluster-whole-databases",
                                "Pinned databases, from number 16 on: each stays on one shard. The same on all nodes")
                        .asImmutable(),
                0,
                0,
                256);
        slotStats = add(new SlotStatsSetting(
                used("cluster-slot-stats-enabled", "What CLUSTER SLOT-STATS tells besides keys; yes: all")));
        nodeTimeout = longCount(
                used(
                        "cluster-node-timeout",
                        "Compared with the cluster's, which counts for all nodes: torc cluster node-timeout changes it"),
                15000);
        port(
                notNeeded("cluster-port", "Port for other nodes; 0: the port and 10000")
                        .asImmutable(),
                0);
        announceIp = text(used("cluster-announce-ip", "Address to be reached at; empty: as managers see it"));
        announceHostname = text(used("cluster-announce-hostname", "Name to be reached at"), TextSetting.Rule.HOST_NAME);
        announcePort = port(used("cluster-announce-port", "Port to be reached at; 0: as it is"), 0);
        announceTlsPort = port(used("cluster-announce-tls-port", "The same for TLS"), 0);
        port(notNeeded("cluster-announce-bus-port", "The same for other nodes"), 0);
        preferredEndpointType = choice(
                used("cluster-preferred-endpoint-type", "How nodes are named to clients"),
                "ip",
                "ip",
                "hostname",
                "unknown-endpoint");
        requireFullCoverage =
                flag(used("cluster-require-full-coverage", "Refuse all when some slots have no node"), true);
        allowReadsWhenDown = flag(
                used(
                        "cluster-allow-reads-when-down",
                        "Answer reads also then, and when this node cannot show how old its data is"),
                false);
        multiSlotCommands = flag(
                own(
                        "cluster-multi-slot-commands",
                        "Run commands whose keys are in several slots, as long as one node has all of them; see cluster-clients.md"),
                false);
        flag(notYet("cluster-allow-pubsubshard-when-down", "Publish to shards also then"), true);
        flag(
                notYet("cluster-replica-no-failover", "Never take a primary's place by oneself")
                        .alsoNamed("cluster-slave-no-failover"),
                false);
        count(
                notNeeded(
                                "cluster-replica-validity-factor",
                                "How stale a replica may be and still take its place; 0: any")
                        .alsoNamed("cluster-slave-validity-factor"),
                10);
        flag(notNeeded("cluster-allow-replica-migration", "Let replicas move to primaries without any"), true);
        count(notNeeded("cluster-migration-barrier", "Replicas a primary keeps when they do"), 1);
        memory(
                notNeeded(
                        "cluster-link-sendbuf-limit", "Unsent bytes at which a link to a node is closed; 0: no limit"),
                0,
                0,
                NumberSetting.UNBOUNDED);
    }
}
