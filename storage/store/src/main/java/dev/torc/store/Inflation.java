package dev.torc.store;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the memory that values take because commands have made or kept them plain.
 *
 * <p>Compressing a bitmap or a session between two small accesses costs far more than the accesses. While there is
 * room, such values are therefore <em>deferred</em>: they stay plain, and enter no queue. A scan finds them when memory
 * gets short, and otherwise once in a while, so any number of them needs no bookkeeping. Thread-safe.
 */
final class Inflation {
    /** Deferring stops at this share of {@code maxmemory}, well before a shortage starts a scan. */
    private static final double MAX_FILL = 0.75;

    /** Without {@code maxmemory}, deferring stops once values have grown by this much. */
    private static final long MAX_GROWTH_BYTES = 64 << 20;

    private static final int MIN_SCAN_INTERVAL_SECONDS = 60;

    /** Bounds the average rate of periodic scans in a large keyspace. */
    private static final int SCANNED_KEYS_PER_SECOND = 2_000;

    private final Keyspace keyspace;
    private final AtomicLong bytes = new AtomicLong();
    private volatile boolean hasDeferred;
    private volatile boolean isRecalled;
    private long deferredSeconds;

    Inflation(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** Whether a value that needs so many more bytes may be deferred. */
    boolean hasRoomFor(long moreBytes) {
        KeyspaceMemory memory = keyspace.memory();
        return !isRecalled
                && !keyspace.isHeld(Keyspace.Hold.LOADING)
                && (memory.maxmemory() == 0
                        ? bytes.get() + moreBytes < MAX_GROWTH_BYTES
                        : memory.usedBytes() + moreBytes < memory.maxmemory() * MAX_FILL);
    }

    void defer() {
        if (!hasDeferred) { // keeps the cache line shared
            hasDeferred = true;
        }
    }

    void add(long growthBytes) {
        bytes.addAndGet(growthBytes);
    }

    /** Returns how much decompressed values have grown since the compressor last caught up. */
    long bytes() {
        return bytes.get();
    }

    /** Asks for the memory of all deferred values, and defers no others until the compressor has caught up. */
    void recall() {
        isRecalled = true;
    }

    /** Whether the memory of deferred values is needed. */
    boolean isScanUrgent() {
        return hasDeferred && (isRecalled || !keyspace.memory().hasPlentyOfRoom(0));
    }

    void scanRequested() {
        hasDeferred = false;
    }

    /** Runs once per second, on one thread. Returns whether a periodic scan is due. */
    boolean tick(boolean hasBacklog) {
        if (!hasBacklog) {
            isRecalled = false;
        }
        deferredSeconds = hasDeferred ? deferredSeconds + 1 : 0;
        if (deferredSeconds < MIN_SCAN_INTERVAL_SECONDS
                || deferredSeconds < keyspace.size() / SCANNED_KEYS_PER_SECOND) {
            return false;
        }
        deferredSeconds = 0;
        return true;
    }

    /** Notes that the compressor has won back so much. Deferred values keep their memory until a scan. */
    void repay(long reclaimedBytes) {
        if (!hasDeferred) {
            bytes.accumulateAndGet(reclaimedBytes, (owed, paid) -> Math.max(0, owed - paid));
        }
    }
}
