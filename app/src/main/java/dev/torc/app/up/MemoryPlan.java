package dev.torc.app.up;

import dev.torc.server.MachineMemory;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.Settings;
import dev.torc.settings.SettingsException;
import dev.torc.terminal.Quantity;

/** Divides a machine's memory among its processes. {@code bench/up-memory} checks the result under load. */
record MemoryPlan(UpOptions options) {
    private static final long MB = 1 << 20;

    /** The JVMs with their smallest heaps full, and the files that they share counted once. */
    private static final long JVMS_BYTES = 380 * MB;

    /** Without clients, the heaps stay nearly empty. */
    private static final long REPLAY_JVMS_BYTES = 332 * MB;

    private static final long NODE_HEAP_BYTES_MIN = 128 * MB;
    private static final long NODE_HEAP_BYTES_MAX = 512 * MB;
    private static final long PROXY_BYTES_MIN = 64 * MB;

    /** What a separate proxy adds to the machine: a JVM, and the heap that two processes need beyond one's. */
    private static final long PROXY_JVM_BYTES = 80 * MB;

    private static final long PROXY_HEAP_BYTES = 32 * MB;

    private static final long MIN_MEMORY_BYTES = 900 * MB;

    /** Up to this size, the node's buffers and young generation have their minimum. */
    private static final long SMALL_MEMORY_BYTES = 2048 * MB;

    private static final long YOUNG_BYTES_PER_CORE = 8 * MB;

    /** Returns what the launcher cannot choose, because it does not know {@code --memory}. */
    String javaOptions(Part part) {
        long heapBytes = heapBytes();
        if (hasSeparateProxy()) {
            heapBytes = (heapBytes + PROXY_HEAP_BYTES) * (part == Part.PROXY ? 2 : 3) / 5;
        }
        return "-Xmx" + heapBytes / MB + "m" + (memoryBytes() <= SMALL_MEMORY_BYTES ? " -Xmn8m" : "");
    }

    /** Beyond its minimum, the heap gets half of what more memory adds for the proxy, and all that the data leaves. */
    private long heapBytes() {
        Settings settings = sizedSettings();
        long dataBytes = settings.memory.maxMemory.longValue();
        long unusedBytes = memoryBytes() - reservedBytes(settings) - youngBytes() - dataBytes - dataBytes / 5;
        long oldBytes = NODE_HEAP_BYTES_MIN + proxyShareBytes() - proxyBytes() + Math.max(0, unusedBytes);
        return youngBytes() + Math.min(oldBytes, NODE_HEAP_BYTES_MAX + 3 * youngBytes());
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
        new MemoryNeed(settings, Runtime.getRuntime().availableProcessors(), youngBytes())
                .leaveForData(memoryBytes(), reservedBytes(settings));
        return settings;
    }

    private long reservedBytes(Settings settings) {
        return JVMS_BYTES
                + (hasSeparateProxy() ? PROXY_JVM_BYTES + PROXY_HEAP_BYTES : 0)
                + proxyShareBytes()
                + settings.network.networkMemory.longValue()
                + 2 * settings.replication.backlogSize.longValue();
    }

    private boolean hasSeparateProxy() {
        return !options.proxyNeeds().hostsSessions();
    }

    private long youngBytes() {
        int cores = Runtime.getRuntime().availableProcessors();
        return memoryBytes() <= SMALL_MEMORY_BYTES ? 0 : Math.min(cores * YOUNG_BYTES_PER_CORE, memoryBytes() / 32);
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
        return memoryBytes() - REPLAY_JVMS_BYTES;
    }

    private long memoryBytes() {
        return options.memoryBytes > 0 ? (long) options.memoryBytes : MachineMemory.bytes();
    }

    long proxyBytes() {
        return (PROXY_BYTES_MIN + proxyShareBytes()) / 2;
    }

    private long proxyShareBytes() {
        return Math.clamp(memoryBytes() / 16, PROXY_BYTES_MIN, 512 * MB);
    }
}
