package dev.torc.app;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a small Java heap from creeping up. The serial and parallel collectors grow the old generation to its limit
 * before they collect it, so the remains of closed connections and finished tasks would take hundreds of megabytes
 * within hours.
 */
final class HeapTrimmer {
    /** Long, because a full collection pauses the process. */
    static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final long MIN_GROWTH_BYTES = 16 << 20;

    /** A larger old generation may be mostly live. Its pause could then approach the node timeout, and free little. */
    private static final long MAX_USED_BYTES = 128 << 20;

    /** Those of the collectors that the launcher chooses. The others have heuristics of their own. */
    private static final Set<String> OLD_GENERATIONS = Set.of("Tenured Gen", "PS Old Gen");

    private HeapTrimmer() {}

    static void start(Duration interval) {
        Thread.ofPlatform().name("torc-trim").daemon().start(() -> watch(interval));
    }

    private static void watch(Duration interval) {
        LockSupport.parkNanos(interval.toNanos()); // keeps the management classes off the startup path
        MemoryPoolMXBean oldGeneration = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> OLD_GENERATIONS.contains(pool.getName()))
                .findAny()
                .orElse(null);
        while (oldGeneration != null) {
            trim(oldGeneration);
            LockSupport.parkNanos(interval.toNanos());
        }
    }

    private static void trim(MemoryPoolMXBean oldGeneration) {
        long liveBytes = oldGeneration.getCollectionUsage().getUsed();
        long usedBytes = oldGeneration.getUsage().getUsed();
        if (usedBytes <= MAX_USED_BYTES && usedBytes - liveBytes > Math.max(MIN_GROWTH_BYTES, liveBytes / 2)) {
            System.gc();
        }
    }
}
