package dev.torc.settings;

import static dev.torc.settings.Spec.newer;
import static dev.torc.settings.Spec.unsupported;

import java.util.Map;

/**
 * Settings that Redis got after 7.0, and Valkey's: their files start Torc too. Most tune what Torc does not have, and
 * accept any value. Those that would promise a behavior accept only their default.
 */
public final class NewerServersSettings extends SettingGroup {
    /** Newer names of settings by which all others know them. */
    static final Map<String, String> RENAMED = Map.of(
            "primaryauth", "masterauth",
            "primaryuser", "masteruser",
            "commandlog-execution-slower-than", "slowlog-log-slower-than",
            "commandlog-slow-execution-max-len", "slowlog-max-len",
            "server-cpulist", "server_cpulist",
            "bio-cpulist", "bio_cpulist",
            "aof-rewrite-cpulist", "aof_rewrite_cpulist",
            "bgsave-cpulist", "bgsave_cpulist");

    NewerServersSettings() {
        super("Redis 8 and Valkey 9");
        only("locale-collate", "", "Collation for SORT ALPHA");
        tuning("array-slice-size", "4096", "Elements per array slice");
        tuning("array-sparse-kmax", "10", "Threshold for dense array slices");
        tuning("array-sparse-kmin", "5", "Threshold for sparse array slices");
        only("hash-seed", "", "Key hash seed");
        tuning("cluster-config-save-behavior", "sync", "How nodes.conf is written");
        tuning("vset-force-single-threaded-execution", "no", "How vector sets are searched");
        tuning("lookahead", "16", "Commands parsed ahead per client");
        tuning("prefetch-batch-max-size", "16", "Prefetch batch size");
        tuning("max-new-connections-per-cycle", "10", "Connections accepted per cycle");
        tuning("max-new-tls-connections-per-cycle", "1", "TLS connections accepted per cycle");
        tuning("key-memory-histograms", "no", "Key size statistics");
        tuning("active-defrag-cycle-us", "500", "Microseconds per defragmentation cycle");
        tuning("hide-user-data-from-log", "no", "Omit user data from crash reports, as Torc always does");
        only("log-format", "legacy", "Log format");
        only("log-timestamp-format", "legacy", "Log timestamp format");
        only("mptcp", "no", "Multipath TCP for clients");
        only("repl-mptcp", "no", "Multipath TCP for replication");
        tuning("replica-full-sync-buffer-limit", "0", "Replica buffer during a full sync");
        tuning("dual-channel-replication-enabled", "no", "Stream changes in parallel with a full sync");
        tuning("aof-load-corrupt-tail-max-size", "0", "Corrupt bytes to truncate from the log: see aof-load-truncated");
        tuning("rdb-version-check", "strict", "Load files of unknown versions, as Torc always does for known types");
        tuning("extended-redis-compatibility", "no", "Say Redis instead of Valkey in messages");
        tuning("cluster-announce-human-nodename", "", "A node's name for logs");
        only("cluster-announce-client-ipv4", "", "A node's address for clients");
        only("cluster-announce-client-ipv6", "", "A node's IPv6 address for clients");
        only("cluster-announce-client-port", "0", "A node's port for clients");
        only("cluster-announce-client-tls-port", "0", "A node's TLS port for clients");
        tuning("cluster-blacklist-ttl", "60", "Seconds that a forgotten node stays banned");
        tuning("cluster-compatibility-sample-ratio", "0", "Share of commands checked for cluster compatibility");
        tuning("cluster-manual-failover-timeout", "5000", "Planned failover timeout in milliseconds");
        tuning(
                "cluster-slot-migration-handoff-max-lag-bytes",
                "1048576",
                "Maximum lag for completing a slot migration");
        tuning("cluster-slot-migration-log-max-len", "1000", "Slot migrations kept in the history");
        tuning(
                "cluster-slot-migration-write-pause-timeout",
                "10000",
                "Write pause timeout for slot migrations, in milliseconds");
        tuning("slot-migration-max-failover-repl-bytes", "0", "Maximum lag for completing a slot migration");
        tuning("rdma-bind", "", "RDMA listen addresses");
        tuning("rdma-completion-vector", "-1", "RDMA completion vector");
        tuning("rdma-rx-size", "1048576", "RDMA receive buffer size");
        only("rdma-port", "0", "RDMA port");
        only("tls-auto-reload-interval", "0", "Certificate reload interval; Torc always reloads changed files");
        only("import-mode", "no", "Whether expired keys stay while data is imported");
    }

    private void tuning(String name, String defaultValue, String meaning) {
        text(newer(name, meaning), defaultValue, TextSetting.Rule.ANY);
    }

    private void only(String name, String value, String meaning) {
        text(unsupported(name, meaning), value, TextSetting.Rule.ANY);
    }
}
