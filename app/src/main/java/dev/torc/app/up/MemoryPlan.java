package dev.torc.app.up;

import dev.torc.server.MachineMemory;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.Settings;
import dev.torc.settings.SettingsException;
import dev.torc.terminal.Quantity;

/** Divides a machine's memory among its processes. {@code bench/up-memory} checks the result under load. */
record MemoryPlan(UpOptions options) {
    private static final long MB = 1 << 20;

    /** The supervisor's and the node's JVMs under load, with the files that they share counted once. */
    private static final long JVMS_BYTES = 332 * MB;

    /** A proxy inside the node gets this for its buffers, so the room for data is the same either way. */
    private static final long PROXY_JVM_BYTES = 48 * MB;

    private static final long MIN_MEMORY_BYTES = 900 * MB;

    /** Up to this size, the node's buffers and young generation have their minimum. */
    private static final long SMALL_MEMORY_BYTES = 2048 * MB;

    private static final long YOUNG_BYTES_PER_CORE = 8 * MB;

    /** Returns what the launcher cannot choose, because it does not know {@code --memory}. */
    String nodeJavaOptions() {
        return memoryBytes() <= SMALL_MEMORY_BYTES ? "-Xmn8m" : "";
    }

    /** Returns the node's settings, with a default {@code maxmemory} of what all other uses leave. */
    Settings sizedSettings() {
        if (memoryBytes() < MIN_MEMORY_BYTES) {
            throw new IllegalArgumentException("'torc up' needs 1 GB of memory, but has "
                    + Quantity.written((double) memoryBytes()) + "; see --memory");
        }
        Settings settings = new Settings(".");
        try {
            settings.load(nodeBuffers(), _ -> "", _ -> true);
            settings.load(String.join("\n", options.nodeSettings), _ -> "", _ -> true);
        } catch (SettingsException e) {
            throw new IllegalArgumentException("--node: " + e.getMessage(), e);
        }
        int cores = Runtime.getRuntime().availableProcessors();
        long youngBytes =
                memoryBytes() <= SMALL_MEMORY_BYTES ? 0 : Math.min(cores * YOUNG_BYTES_PER_CORE, memoryBytes() / 32);
        long bufferBytes = proxyTotalBytes()
                + settings.network.networkMemory.longValue()
                + 2 * settings.replication.backlogSize.longValue();
        new MemoryNeed(settings, cores, youngBytes).leaveForData(memoryBytes(), JVMS_BYTES + bufferBytes);
        return settings;
    }

    /**
     * Returns lines of redis.conf. The backlog can be small, because replicas also catch up from the journal's files.
     */
    String nodeBuffers() {
        long networkBytes = Math.clamp(64 * MB + (memoryBytes() - SMALL_MEMORY_BYTES) / 4, 64 * MB, 512 * MB);
        long backlogBytes = memoryBytes() <= SMALL_MEMORY_BYTES * 3 / 2 ? 16 * MB : 64 * MB;
        return "network-memory " + networkBytes + "\nrepl-backlog-size " + backlogBytes;
    }

    /** Returns the memory for data while an AOF is replayed, before the other processes start. */
    long replayBytes() {
        return memoryBytes() - JVMS_BYTES;
    }

    private long memoryBytes() {
        return options.memoryBytes > 0 ? (long) options.memoryBytes : MachineMemory.bytes();
    }

    long proxyBytes() {
        return proxyTotalBytes() - (options.proxyNeeds().hostsSessions() ? 0 : PROXY_JVM_BYTES);
    }

    private long proxyTotalBytes() {
        return PROXY_JVM_BYTES + Math.clamp(memoryBytes() / 16, 64 * MB, 512 * MB);
    }
}
