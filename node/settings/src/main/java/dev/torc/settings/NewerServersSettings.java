package dev.torc.settings;

import static dev.torc.settings.Spec.newer;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Settings that Redis got after 7.0, and Valkey's: their files start Torc too. They tune what Torc does not have, so
 * none has an effect. A choice with one word refuses all values that would promise something.
 */
public final class NewerServersSettings extends SettingGroup {
    /** Newer names of settings by which all others know them. */
    private static final Map<String, String> RENAMED = Map.of(
            "primaryauth", "masterauth",
            "primaryuser", "masteruser",
            "commandlog-execution-slower-than", "slowlog-log-slower-than",
            "commandlog-slow-execution-max-len", "slowlog-max-len",
            "server-cpulist", "server_cpulist",
            "bio-cpulist", "bio_cpulist",
            "aof-rewrite-cpulist", "aof_rewrite_cpulist",
            "bgsave-cpulist", "bgsave_cpulist");

    NewerServersSettings() {
        super("Of Redis 8 and Valkey 9");
        tuning("locale-collate", "", "Order of texts for SORT ALPHA");
        tuning("array-slice-size", "4096", "Elements in one part of an array");
        tuning("array-sparse-kmax", "10", "Elements from which such a part is stored densely");
        tuning("array-sparse-kmin", "5", "Elements below which it is stored sparsely again");
        tuning("hash-seed", "", "Seed of the hash that orders keys");
        tuning("cluster-config-save-behavior", "sync", "How nodes.conf is written");
        tuning("vset-force-single-threaded-execution", "no", "How vector sets are searched");
        tuning("lookahead", "16", "Commands of a client that are parsed ahead");
        tuning("prefetch-batch-max-size", "16", "Keys that are read ahead together");
        tuning("max-new-connections-per-cycle", "10", "Clients accepted at once");
        tuning("max-new-tls-connections-per-cycle", "1", "Clients accepted at once over TLS");
        tuning("key-memory-histograms", "no", "Statistics of keys' sizes");
        tuning("active-defrag-cycle-us", "500", "Microseconds for which memory is compacted at once");
        tuning("hide-user-data-from-log", "no", "Leave data out of crash reports: they have none here");
        tuning("log-format", "legacy", "Form of log lines");
        tuning("log-timestamp-format", "legacy", "Form of times in the log");
        tuning("mptcp", "no", "Accept clients over several network paths");
        tuning("repl-mptcp", "no", "Reach the primary over several network paths");
        tuning("replica-full-sync-buffer-limit", "0", "Changes that a replica keeps while it loads");
        tuning("dual-channel-replication-enabled", "no", "Send a first copy and new changes side by side");
        tuning(
                "aof-load-corrupt-tail-max-size",
                "0",
                "Damaged bytes at the log's end to cut off: see aof-load-truncated");
        tuning(
                "rdb-version-check",
                "strict",
                "Load files of unknown versions: always done here, as far as types are known");
        tuning("extended-redis-compatibility", "no", "Say Redis instead of Valkey in messages");
        tuning("cluster-announce-human-nodename", "", "A node's name for logs");
        tuning("cluster-announce-client-ipv4", "", "A node's address for clients");
        tuning("cluster-announce-client-ipv6", "", "The same for IPv6");
        tuning("cluster-announce-client-port", "0", "A node's port for clients");
        tuning("cluster-announce-client-tls-port", "0", "The same with TLS");
        tuning("cluster-blacklist-ttl", "60", "Seconds for which a forgotten node stays so");
        tuning("cluster-compatibility-sample-ratio", "0", "Commands that are checked for use in a cluster");
        tuning("cluster-manual-failover-timeout", "5000", "Milliseconds for a planned failover");
        tuning("cluster-slot-migration-handoff-max-lag-bytes", "1048576", "How close a slot's copy must be");
        tuning("cluster-slot-migration-log-max-len", "1000", "Moves of slots that are remembered");
        tuning(
                "cluster-slot-migration-write-pause-timeout",
                "10000",
                "Milliseconds for which a moving slot's writes wait");
        tuning("slot-migration-max-failover-repl-bytes", "0", "How close a slot's copy must be");
        tuning("rdma-bind", "", "Addresses for clients that use RDMA");
        tuning("rdma-completion-vector", "-1", "A queue of the network card");
        tuning("rdma-rx-size", "1048576", "Buffer of such a client");
        only("rdma-port", "0", "Port for such clients: there is none");
        only("tls-auto-reload-interval", "0", "Seconds until certificates are read again: changed ones always are");
        only("import-mode", "no", "Whether expired keys stay while data is imported");
    }

    private void tuning(String name, String defaultValue, String meaning) {
        text(newer(name, meaning), defaultValue, TextSetting.Rule.ANY);
    }

    private void only(String name, String value, String meaning) {
        choice(newer(name, meaning), value, value);
    }

    /** Returns the name by which Torc knows a setting that a newer server has renamed, or null. */
    static @Nullable String formerName(String name) {
        return RENAMED.get(name);
    }
}
