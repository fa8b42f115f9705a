package dev.torc.settings;

/**
 * How much memory a server's process needs, and which part of a machine's or container's memory is for data by default.
 * docs/limits.md explains the figures.
 */
public final class MemoryNeed {
    /** Java's heap, compiled code and threads, with {@link #FEW_LOOPS}. */
    static final long PROCESS_BYTES = 200L << 20;

    private static final int FEW_LOOPS = 4;

    /** Buffers, stack, partitions and Lua's state of each further event loop. */
    private static final long LOOP_BYTES = 2L << 20;

    /** Gaps between values and idle pages take at most this part of maxmemory: 1/5. */
    static final int GAPS = 5;

    private static final long MB = 1 << 20;
    private static final long MIN_NETWORK_BYTES = 16 * MB;
    private static final long MAX_NETWORK_BYTES = 512 * MB;

    /** Up to this size, a machine with a journal has a small backlog. Replicas also catch up from the files. */
    private static final long SMALL_MACHINE_BYTES = 3072 * MB;

    private static final long SMALL_BACKLOG_BYTES = 16 * MB;

    private final Settings settings;
    private final int cores;
    private final long youngBytes;

    /** @param youngBytes the limit of the heap's young generation if the launcher has raised it, otherwise 0 */
    public MemoryNeed(Settings settings, int cores, long youngBytes) {
        this.settings = settings;
        this.cores = cores;
        this.youngBytes = youngBytes;
    }

    public static MemoryNeed ofThisProcess(Settings settings) {
        return new MemoryNeed(
                settings, Runtime.getRuntime().availableProcessors(), Long.getLong("torc.young.mb", 0) << 20);
    }

    public int eventLoops() {
        int wanted = settings.network.eventLoops.intValue();
        return wanted == 0 ? cores : wanted;
    }

    private long processBytes() {
        return PROCESS_BYTES + Math.max(0, eventLoops() - FEW_LOOPS) * LOOP_BYTES + youngBytes;
    }

    /** Bytes that the process takes at most while clients read their replies; 0 if data has no limit. */
    public long usualBytes() {
        long data = settings.memory.maxMemory.longValue();
        return data == 0 ? 0 : data + data / GAPS + processBytes() + journalBytes();
    }

    /** The same with all buffers that clients may fill. */
    public long mostBytes() {
        return usualBytes() + settings.network.networkMemory.longValue();
    }

    /** Bytes of changes that are kept for the disk and for replicas, and as much again for large values. */
    private long journalBytes() {
        boolean keeps = settings.persistence.appendOnly.isOn()
                || !settings.cluster.managers.value().isEmpty();
        return keeps ? 2 * settings.replication.backlogSize.longValue() : 0;
    }

    /**
     * Divides the memory where the settings do not: a quarter at most for clients' buffers, and for data what is left
     * beside all else, between an eighth and three quarters of the whole.
     *
     * @param machineBytes the machine's or container's memory; 0 if it is unknown
     */
    public void divide(long machineBytes) {
        if (machineBytes == 0) {
            limitTo(0);
            return;
        }
        NumberSetting network = settings.network.networkMemory;
        network.changeDefault(Math.clamp(machineBytes / 4, MIN_NETWORK_BYTES, network.defaultValue()));
        NumberSetting backlog = settings.replication.backlogSize;
        if (journalBytes() == 0
                || backlog.isGiven()
                || !settings.cluster.managers.value().isEmpty()) {
            leaveForData(machineBytes, PROCESS_BYTES + journalBytes() + network.longValue());
            return;
        }
        // The journal takes its memory from the clients' buffers, so that a full cache fits with or without it.
        leaveForData(machineBytes, PROCESS_BYTES + network.longValue());
        if (machineBytes <= SMALL_MACHINE_BYTES) {
            backlog.changeDefault(SMALL_BACKLOG_BYTES);
        }
        long before = network.defaultValue();
        network.changeDefault(
                Math.clamp(machineBytes - usualBytes(), Math.max(MIN_NETWORK_BYTES, before - journalBytes()), before));
    }

    /** Explains that stored data exceeds the default {@code maxmemory}, and how much memory it needs. */
    public String shortage(long dataBytes) {
        long roomy = dataBytes + dataBytes / 32;
        String remedy = "Give this machine more memory";
        if (settings.memory.capacity.isDefault()) {
            long usual = roomy + roomy / GAPS + processBytes() + journalBytes();
            long machine = Math.max(roomy / 3 * 4, usual + Math.min(usual / 3, MAX_NETWORK_BYTES));
            remedy = "Give this machine or container " + Math.ceilDiv(machine, MB) + " MB";
        }
        return "the stored data needs " + Math.ceilDiv(dataBytes, MB) + " MB, but there is room for only "
                + settings.memory.maxMemory.longValue() / MB
                + " MB, so keys would be evicted. The files are unchanged. "
                + remedy + ", or set maxmemory-policy " + settings.memory.maxMemoryPolicy.choice()
                + " and maxmemory " + Math.ceilDiv(roomy, MB) + "mb to keep all keys. A lower maxmemory evicts some";
    }

    /**
     * Derives the default {@code maxmemory} from the caller's own budget.
     *
     * @param reservedBytes for JVMs with few event loops, the journal and all buffers
     */
    public void leaveForData(long machineBytes, long reservedBytes) {
        long left = machineBytes - reservedBytes - (processBytes() - PROCESS_BYTES);
        long data = Math.clamp(left / (GAPS + 1) * GAPS, machineBytes / 8, machineBytes / 4 * 3);
        limitTo(data);
    }

    private void limitTo(long derivedBytes) {
        NumberSetting given = settings.memory.capacity;
        settings.memory.limitByDefault(given.isDefault() ? derivedBytes : given.longValue());
    }
}
