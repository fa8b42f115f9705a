package dev.torc.commands.feature.server.info;

import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.feature.scripting.ScriptFigures;
import dev.torc.heap.SharedHeap;
import dev.torc.settings.MemorySettings;
import dev.torc.store.Keyspace;

/** INFO's section about memory of the data, its pages, and the process. */
final class MemorySection {
    private MemorySection() {}

    static void memory(InfoSource now, InfoText out) {
        MemoryFigures memory = MemoryFigures.of(now.server());
        ServerProcess process = now.process();
        MemorySettings settings = now.settings().memory;
        out.section("Memory");
        out.bytes("used_memory", memory.used())
                .bytes("used_memory_rss", memory.process())
                .bytes("used_memory_peak", memory.peak())
                .field("used_memory_peak_perc", InfoText.percent(memory.used(), memory.peak()))
                .field("used_memory_overhead", memory.overhead())
                .field("used_memory_startup", 0)
                .field("used_memory_dataset", memory.records())
                .field("used_memory_dataset_perc", InfoText.percent(memory.records(), memory.used()))
                .field("used_memory_index", memory.index())
                .field("allocator_allocated", memory.used())
                .field("allocator_active", memory.held())
                .field("allocator_resident", memory.resident())
                .field("allocator_muzzy", 0)
                .bytes("total_system_memory", process.machineMemoryBytes());
        scripts(ScriptFigures.of(now.server()), out);
        out.bytes("maxmemory", settings.maxMemory.longValue())
                .field("maxmemory_policy", settings.maxMemoryPolicy.choice())
                .field("maxmemory_capacity", settings.capacityBytes())
                .decimal("allocator_frag_ratio", memory.fragmentation())
                .field("allocator_frag_bytes", memory.held() - memory.used())
                .decimal("allocator_rss_ratio", MemoryFigures.ratio(memory.resident(), memory.held()))
                .field("allocator_rss_bytes", memory.resident() - memory.held())
                .decimal("rss_overhead_ratio", MemoryFigures.ratio(memory.process(), memory.resident()))
                .field("rss_overhead_bytes", memory.process() - memory.resident())
                .decimal("mem_fragmentation_ratio", memory.fragmentation())
                .field("mem_fragmentation_bytes", memory.held() - memory.used())
                .zeros(
                        "mem_not_counted_for_evict",
                        "mem_replication_backlog",
                        "mem_total_replication_buffers",
                        "mem_clients_slaves")
                .field("mem_clients_normal", memory.network())
                .field("mem_clients_normal_max", process.networkBytesMax())
                .zeros("mem_cluster_links", "mem_aof_buffer")
                .field("mem_allocator", "torc")
                .field("mem_overhead_db_hashtable_rehashing", 0)
                .field("active_defrag_running", 0)
                .field("lazyfree_pending_objects", pendingKeys(now.server().keyspace()))
                .field("lazyfreed_objects", 0)
                .field("java_heap_used", process.heapUsedBytes())
                .field("java_heap_max", process.heapMaxBytes())
                .field("java_heap_refusals", SharedHeap.PROCESS.refusals());
    }

    /** The engine itself is part of the Java heap, so the fields about it are 0. */
    private static void scripts(ScriptFigures scripts, InfoText out) {
        long cached = scripts.cachedBytes();
        out.zeros("used_memory_lua", "used_memory_vm_eval")
                .field("used_memory_lua_human", InfoText.human(0))
                .field("used_memory_scripts_eval", cached)
                .field("number_of_cached_scripts", scripts.cachedScripts())
                .field("number_of_functions", scripts.functions())
                .field("number_of_libraries", scripts.libraries())
                .zeros("used_memory_vm_functions")
                .bytes("used_memory_vm_total", 0)
                .field("used_memory_functions", scripts.libraryBytes())
                .bytes("used_memory_scripts", cached + scripts.libraryBytes());
    }

    /** Returns how many keys of emptied databases are still to be freed. */
    private static long pendingKeys(Keyspace keyspace) {
        long keys = 0;
        for (int i = 0; i < keyspace.partitions(); i++) {
            keys += keyspace.partition(i).callLocked(keyspace.partition(i)::discardedKeys);
        }
        return keys;
    }
}
