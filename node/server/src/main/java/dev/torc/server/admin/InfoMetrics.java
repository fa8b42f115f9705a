package dev.torc.server.admin;

import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.server.info.InfoText;
import dev.torc.commands.feature.shield.ActiveRule;
import java.util.List;
import java.util.stream.Stream;

/** Maps INFO's fields to the names of redis_exporter, so that its dashboards and alerts work. */
final class InfoMetrics {
    /** @param name the metric's name without its prefix */
    private record Field(String info, Exposition.Type type, String name, String help) {}

    private static final List<Field> FIELDS = List.of(
            gauge("uptime_in_seconds", "uptime_in_seconds", "Seconds since the start"),
            gauge("process_id", "process_id", "Process number"),
            gauge("hz", "hz", "Configured background cycles per second"),
            gauge("configured_hz", "configured_hz", "Configured background cycles per second"),
            gauge("io_threads_active", "io_threads_active", "Always 0: see torc_event_loops"),
            gauge("connected_clients", "connected_clients", "Clients connected"),
            gauge("maxclients", "max_clients", "Maximum number of clients"),
            gauge("blocked_clients", "blocked_clients", "Clients whose command waits"),
            gauge("tracking_clients", "tracking_clients", "Clients with client-side caching"),
            gauge("clients_in_timeout_table", "clients_in_timeout_table", "Blocked clients with a timeout"),
            gauge("cluster_connections", "cluster_connections", "Connections to other nodes"),
            gauge(
                    "client_recent_max_input_buffer",
                    "client_recent_max_input_buffer_bytes",
                    "Largest input buffer of a client"),
            gauge(
                    "client_recent_max_output_buffer",
                    "client_recent_max_output_buffer_bytes",
                    "Largest output buffer of a client"),
            gauge("allocator_active", "allocator_active_bytes", "Pages that data lies in"),
            gauge("allocator_allocated", "allocator_allocated_bytes", "Bytes of data"),
            gauge(
                    "allocator_resident",
                    "allocator_resident_bytes",
                    "Pages of data and network buffers that are resident"),
            gauge("allocator_frag_ratio", "allocator_frag_ratio", "Ratio of data pages to data bytes"),
            gauge("allocator_frag_bytes", "allocator_frag_bytes", "Unused bytes in data pages"),
            gauge("allocator_rss_ratio", "allocator_rss_ratio", "Ratio of resident pages to data pages"),
            gauge("allocator_rss_bytes", "allocator_rss_bytes", "Resident pages that hold no data"),
            gauge("used_memory", "memory_used_bytes", "Bytes of data: what maxmemory bounds"),
            gauge("used_memory_rss", "memory_used_rss_bytes", "Resident bytes of the process"),
            gauge("used_memory_peak", "memory_used_peak_bytes", "Peak bytes of data"),
            gauge("used_memory_lua", "memory_used_lua_bytes", "Bytes of the script engine"),
            gauge("used_memory_overhead", "memory_used_overhead_bytes", "Bytes of data that are not keys and values"),
            gauge("used_memory_startup", "memory_used_startup_bytes", "Bytes of data at the start"),
            gauge("used_memory_dataset", "memory_used_dataset_bytes", "Bytes of keys and values"),
            gauge("used_memory_scripts", "memory_used_scripts_bytes", "Bytes of cached scripts"),
            gauge("used_memory_scripts_eval", "memory_used_scripts_eval_bytes", "Bytes of scripts for EVAL"),
            gauge("used_memory_functions", "memory_used_functions_bytes", "Bytes of functions"),
            gauge("used_memory_vm_eval", "memory_used_vm_eval_bytes", "Bytes of the engine for EVAL"),
            gauge("used_memory_vm_functions", "memory_used_vm_functions_bytes", "Bytes of the engine for functions"),
            gauge("used_memory_vm_total", "memory_used_vm_total", "Bytes of both engines"),
            gauge("number_of_cached_scripts", "number_of_cached_scripts", "Scripts cached"),
            gauge("number_of_functions", "number_of_functions", "Functions loaded"),
            gauge("number_of_libraries", "number_of_libraries", "Libraries loaded"),
            gauge("maxmemory", "memory_max_bytes", "The maxmemory limit, or 0 for none"),
            gauge("total_system_memory", "total_system_memory_bytes", "Memory of the machine"),
            gauge("mem_fragmentation_ratio", "mem_fragmentation_ratio", "Ratio of data pages to data bytes"),
            gauge("mem_fragmentation_bytes", "mem_fragmentation_bytes", "Unused bytes in data pages"),
            gauge("mem_clients_slaves", "mem_clients_slaves", "Bytes of replicas' buffers"),
            gauge("mem_clients_normal", "mem_clients_normal", "Bytes of clients' buffers"),
            gauge("mem_cluster_links", "mem_cluster_links_bytes", "Bytes of cluster links"),
            gauge("mem_aof_buffer", "mem_aof_buffer_bytes", "Bytes of the append-only file's buffer"),
            gauge("mem_replication_backlog", "mem_replication_backlog_bytes", "Bytes of the replication backlog"),
            gauge(
                    "mem_not_counted_for_evict",
                    "mem_not_counted_for_eviction_bytes",
                    "Bytes that do not count for eviction"),
            gauge("active_defrag_running", "active_defrag_running", "Always 0: compaction always runs"),
            gauge("lazyfree_pending_objects", "lazyfree_pending_objects", "Keys still to be freed after a flush"),
            gauge("lazyfreed_objects", "lazyfreed_objects", "Keys freed in the background"),
            gauge("migrate_cached_sockets", "migrate_cached_sockets_total", "Sockets open for MIGRATE"),
            gauge("expired_stale_perc", "expired_stale_percentage", "Percentage of keys expired and not freed yet"),
            gauge("loading", "loading_dump_file", "Whether data is being loaded, from files or from another server"),
            gauge("async_loading", "async_loading", "Whether a replica's data is being loaded while serving"),
            gauge("rdb_changes_since_last_save", "rdb_changes_since_last_save", "Changes since the last snapshot"),
            gauge("rdb_bgsave_in_progress", "rdb_bgsave_in_progress", "Whether a snapshot is being taken"),
            gauge("rdb_last_save_time", "rdb_last_save_timestamp_seconds", "When the last snapshot was taken"),
            gauge("rdb_last_bgsave_status", "rdb_last_bgsave_status", "Whether the last snapshot succeeded"),
            gauge("rdb_last_bgsave_time_sec", "rdb_last_bgsave_duration_sec", "Seconds that the last snapshot took"),
            gauge(
                    "rdb_current_bgsave_time_sec",
                    "rdb_current_bgsave_duration_sec",
                    "Seconds that the running snapshot has taken"),
            gauge("rdb_last_cow_size", "rdb_last_cow_size_bytes", "Bytes copied during the last snapshot"),
            gauge("aof_enabled", "aof_enabled", "Whether changes are logged to disk"),
            gauge("aof_rewrite_in_progress", "aof_rewrite_in_progress", "Whether the log is being rewritten"),
            gauge("aof_rewrite_scheduled", "aof_rewrite_scheduled", "Whether the log will be rewritten"),
            gauge(
                    "aof_last_rewrite_time_sec",
                    "aof_last_rewrite_duration_sec",
                    "Duration of the last rewrite in seconds"),
            gauge(
                    "aof_current_rewrite_time_sec",
                    "aof_current_rewrite_duration_sec",
                    "Duration of the current rewrite in seconds"),
            gauge("aof_last_cow_size", "aof_last_cow_size_bytes", "Bytes copied during the last rewrite"),
            gauge("aof_last_bgrewrite_status", "aof_last_bgrewrite_status", "Whether the last rewrite succeeded"),
            gauge("aof_last_write_status", "aof_last_write_status", "Whether the last write succeeded"),
            gauge("module_fork_in_progress", "module_fork_in_progress", "Always 0"),
            gauge("module_fork_last_cow_size", "module_fork_last_cow_size", "Always 0"),
            gauge("pubsub_channels", "pubsub_channels", "Channels with subscribers"),
            gauge("pubsub_patterns", "pubsub_patterns", "Patterns with subscribers"),
            gauge("pubsubshard_channels", "pubsubshard_channels", "Shard channels with subscribers"),
            gauge("latest_fork_usec", "latest_fork_usec", "Always 0: this server does not fork"),
            gauge("instantaneous_ops_per_sec", "instantaneous_ops_per_sec", "Current commands per second"),
            gauge("connected_slaves", "connected_slaves", "Replicas connected"),
            gauge("repl_backlog_size", "replication_backlog_bytes", "Size of the replication backlog"),
            gauge("repl_backlog_active", "repl_backlog_is_active", "Whether there is a replication backlog"),
            gauge(
                    "repl_backlog_first_byte_offset",
                    "repl_backlog_first_byte_offset",
                    "Offset at which the replication backlog begins"),
            gauge("repl_backlog_histlen", "repl_backlog_history_bytes", "Bytes in the replication backlog"),
            gauge("master_repl_offset", "master_repl_offset", "Replication offset"),
            gauge("second_repl_offset", "second_repl_offset", "Replication offset before the last failover"),
            gauge("slave_expires_tracked_keys", "slave_expires_tracked_keys", "Expiring keys that a replica wrote"),
            gauge("cluster_enabled", "cluster_enabled", "Whether this is a node of a cluster"),
            counter("total_connections_received", "connections_received_total", "Connections accepted"),
            counter("total_commands_processed", "commands_processed_total", "Commands run"),
            counter("rejected_connections", "rejected_connections_total", "Connections refused"),
            counter("total_net_input_bytes", "net_input_bytes_total", "Bytes read from clients"),
            counter("total_net_output_bytes", "net_output_bytes_total", "Bytes written to clients"),
            counter("expired_keys", "expired_keys_total", "Keys expired"),
            counter(
                    "expired_time_cap_reached_count",
                    "expired_time_cap_reached_total",
                    "Expiry cycles that reached their time limit"),
            counter("expire_cycle_cpu_milliseconds", "expire_cycle_cpu_time_ms_total", "Milliseconds spent on expiry"),
            counter("evicted_keys", "evicted_keys_total", "Keys evicted"),
            counter("evicted_clients", "evicted_clients_total", "Clients closed for memory"),
            counter("keyspace_hits", "keyspace_hits_total", "Look-ups that found a key"),
            counter("keyspace_misses", "keyspace_misses_total", "Look-ups that found none"),
            counter("sync_full", "replica_resyncs_full", "Full synchronisations of replicas"),
            counter("sync_partial_ok", "replica_partial_resync_accepted", "Partial synchronisations accepted"),
            counter("sync_partial_err", "replica_partial_resync_denied", "Partial synchronisations denied"),
            counter("unreplicated_replies", "unreplicated_replies_total", "Replies that no replica has confirmed"),
            counter("used_cpu_sys", "cpu_sys_seconds_total", "CPU time in kernel mode"),
            counter("used_cpu_user", "cpu_user_seconds_total", "CPU time in user mode"),
            counter("used_cpu_sys_children", "cpu_sys_children_seconds_total", "Always 0: there are no children"),
            counter("used_cpu_user_children", "cpu_user_children_seconds_total", "Always 0: there are no children"),
            counter(
                    "used_cpu_sys_main_thread",
                    "cpu_sys_main_thread_seconds_total",
                    "CPU time of the event loops in kernel mode"),
            counter(
                    "used_cpu_user_main_thread",
                    "cpu_user_main_thread_seconds_total",
                    "CPU time of the event loops in user mode"),
            counter("total_error_replies", "total_error_replies", "Error replies"),
            counter("unexpected_error_replies", "unexpected_error_replies", "Always 0"),
            counter("total_reads_processed", "total_reads_processed", "Reads from sockets"),
            counter("total_writes_processed", "total_writes_processed", "Writes to sockets"));

    /** Fields that Redis lacks. Their metrics begin with {@code torc_}. */
    private static final List<Field> OWN_FIELDS = List.of(
            gauge("cache_entry_keys", "cache_entry_keys", "Keys that are cache entries"),
            gauge("cache_entry_bytes", "cache_entry_bytes", "Bytes of cache entries"),
            gauge("short_lived_keys", "short_lived_keys", "Locks, rate limits and other short-lived state"),
            gauge("short_lived_bytes", "short_lived_bytes", "Bytes of short-lived state"),
            gauge(
                    "short_lived_share_bytes",
                    "short_lived_share_bytes",
                    "Bytes of short-lived state that are safe from eviction"),
            counter("short_lived_evicted_keys", "short_lived_evicted_keys_total", "Short-lived keys evicted"),
            gauge("state_keys", "state_keys", "Queues, counters and other keys that are never evicted"),
            gauge("state_bytes", "state_bytes", "Bytes of state"),
            gauge("state_memory_ratio", "state_memory_ratio", "Fraction of maxmemory that state uses"),
            gauge("ssd_size_bytes", "ssd_size_bytes", "Space for values on the SSD"),
            gauge("ssd_keys", "ssd_keys", "Keys whose value is on the SSD only"),
            gauge("ssd_value_bytes", "ssd_value_bytes", "Bytes of values that are on the SSD only"),
            gauge("ssd_key_memory_bytes", "ssd_key_memory_bytes", "Memory of keys whose value is on the SSD only"),
            gauge("ssd_waiting_clients", "ssd_waiting_clients", "Clients that wait for the SSD"),
            counter("ssd_reads", "ssd_reads_total", "Values read from the SSD"),
            counter("ssd_read_bytes", "ssd_read_bytes_total", "Bytes of values read from the SSD"),
            counter("ssd_thread_reads", "ssd_thread_reads_total", "Reads that an event loop left to another thread"),
            counter("ssd_blocking_reads", "ssd_blocking_reads_total", "Reads that held a lock while they waited"),
            counter("ssd_stored_bytes", "ssd_stored_bytes_total", "Bytes of values admitted to the SSD"),
            counter("ssd_written_bytes", "ssd_written_bytes_total", "Bytes written to the drive"),
            counter("ssd_refused_busy", "ssd_refused_busy_total", "Values refused by a slow, full or failing SSD"),
            counter("ssd_refused_budget", "ssd_refused_budget_total", "Values refused for ssd-daily-writes"),
            counter("ssd_damaged_values", "ssd_damaged_values_total", "Values that failed their checksum"),
            counter("ssd_errors", "ssd_errors_total", "Reads and writes that the drive refused"),
            gauge("compressed_keys", "compressed_keys", "Keys whose value is compressed"),
            gauge("compression_plain_bytes", "compression_plain_bytes", "Original size of the compressed values"),
            gauge("compression_stored_bytes", "compression_stored_bytes", "Size of the compressed values in memory"),
            gauge("compression_ratio", "compression_ratio", "Original size divided by compressed size"),
            gauge("compression_dictionary_bytes", "compression_dictionary_bytes", "Memory of compression dictionaries"),
            counter(
                    "compression_cpu_seconds",
                    "compression_cpu_seconds_total",
                    "CPU time spent compressing and training"),
            counter("compression_reads", "compression_reads_total", "Reads that found a compressed value"),
            counter(
                    "compression_incompressible_values",
                    "compression_incompressible_values_total",
                    "Values that were tried and left plain"),
            counter("tag_invalidations", "tag_invalidations_total", "Tags invalidated"),
            counter("tag_invalidation_hits", "tag_invalidation_hits_total", "Invalidated tags that entries had"),
            gauge("tags_in_use", "tags_in_use", "Tags that entries may have"),
            gauge("tags_remembered", "tags_remembered", "Invalidated tags kept for values in flight"),
            counter("tags_dropped_early", "tags_dropped_early_total", "Invalidated tags forgotten for lack of memory"),
            counter("tag_voided_leases", "tag_voided_leases_total", "Leases void because tags were forgotten"),
            counter("tag_refused_values", "tag_refused_values_total", "Replicated values dropped for doubtful tags"),
            counter("tag_numbers_replaced", "tag_numbers_replaced_total", "Wrong numbers of invalidations replaced"),
            gauge("read_lease_held", "read_lease_held", "Whether this replica holds a read lease"),
            gauge("read_lease_holders", "read_lease_holders", "Replicas that hold a read lease from this primary"),
            gauge("shield_rules", "shield_rules", "Active shield rules"),
            gauge("search_number_of_indexes", "search_indexes", "Search indexes that are defined"),
            gauge("search_indexes_building", "search_indexes_building", "Indexes that lack some of the existing keys"),
            gauge("search_documents", "search_documents", "Entries in all indexes"),
            gauge("search_used_memory_indexes", "search_memory_bytes", "Bytes of all indexes"),
            gauge("search_waiting_keys", "search_waiting_keys", "Changes that are still to be indexed"),
            gauge("search_unlinked_vectors", "search_unlinked_vectors", "Vectors that each search has to scan"),
            gauge("search_indexing_failures", "search_indexing_failures", "Entries left out because of a wrong value"),
            gauge("search_waiting_queries", "search_waiting_queries", "Searches that wait for a thread"),
            counter("search_rejected_queries", "search_rejected_queries_total", "Searches refused as too many waited"),
            counter("evicted_scripts", "evicted_scripts_total", "Scripts evicted from the cache"),
            gauge("tag_memory", "tag_memory_bytes", "Bytes of the tables of tags"));

    private static final List<Field> SHORTAGES = Stream.of(Shortage.values())
            .map(shortage -> counter(shortage.field(), shortage.field() + "_total", shortage.description()))
            .toList();

    private static final List<Field> SHIELD = Stream.of(ActiveRule.Counter.values())
            .map(figure -> counter(figure.field(), figure.field() + "_total", figure.description()))
            .toList();

    private static final List<Field> LOCAL_READS = Stream.of(LocalReads.Outcome.values())
            .map(outcome -> counter(outcome.field(), outcome.field() + "_total", outcome.description()))
            .toList();

    private InfoMetrics() {}

    private static Field gauge(String info, String name, String help) {
        return new Field(info, Exposition.Type.GAUGE, name, help);
    }

    private static Field counter(String info, String name, String help) {
        return new Field(info, Exposition.Type.COUNTER, name, help);
    }

    static void write(InfoText info, Exposition out) {
        write("redis_", FIELDS, info, out);
        write("torc_", OWN_FIELDS, info, out);
        write("torc_", SHORTAGES, info, out);
        write("torc_", SHIELD, info, out);
        write("torc_", LOCAL_READS, info, out);
    }

    private static void write(String prefix, List<Field> fields, InfoText info, Exposition out) {
        for (Field field : fields) {
            Number value = info.number(field.info);
            if (value != null) {
                String name = prefix + field.name;
                out.add(field.type, name, name, field.help, value);
            }
        }
    }
}
