package dev.torc.app.up;

import dev.torc.server.MachineMemory;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.Settings;
import dev.torc.settings.SettingsException;
import dev.torc.terminal.Quantity;

/** Divides a machine's memory among its processes. */
record MemoryPlan(UpOptions options) {
    /** The JVMs of the supervisor, the manager and the proxy. */
    private static final long OTHER_PROCESSES_BYTES = 400L << 20;

    private static final long MIN_MEMORY_BYTES = 900L << 20;
    private static final long YOUNG_BYTES_PER_CORE = 8L << 20;

    /** A manager has no hot code, so the optimizing compiler would only take memory. */
    String javaOptions(Part part) {
        return part == Part.MANAGER ? "-XX:TieredStopAtLevel=1" : "";
    }

    /** Returns the node's settings after it has divided the memory that the other processes leave. */
    Settings sizedSettings() {
        if (memoryBytes() < MIN_MEMORY_BYTES) {
            throw new IllegalArgumentException("'torc up' needs 1 GB of memory, but has "
                    + Quantity.written((double) memoryBytes()) + "; see --memory");
        }
        Settings settings = new Settings(".");
        try {
            settings.load(String.join("\n", options.nodeSettings) + "\nappendonly yes", _ -> "", _ -> true);
        } catch (SettingsException e) {
            throw new IllegalArgumentException("--node: " + e.getMessage(), e);
        }
        int cores = Runtime.getRuntime().availableProcessors();
        new MemoryNeed(settings, cores, Math.min(cores * YOUNG_BYTES_PER_CORE, memoryBytes() / 32))
                .divide(memoryBytes() - OTHER_PROCESSES_BYTES - proxyBytes());
        return settings;
    }

    private long memoryBytes() {
        return options.memoryBytes > 0 ? (long) options.memoryBytes : MachineMemory.bytes();
    }

    long proxyBytes() {
        return Math.clamp(memoryBytes() / 16, 64L << 20, 512L << 20);
    }
}
