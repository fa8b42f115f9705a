package dev.torc.commands.feature.shield;

import dev.torc.settings.ShieldRule;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * The window of a rule without options. Slow loads widen it to twice their median for a minute, if a whole batch of
 * them occurs within a minute and makes up 1% of the loads. Thread-safe; without slow loads it takes no lock.
 */
final class LearnedWindow {
    private static final int BATCH = 8;
    private static final long MEMORY_MS = 60_000;

    private final LongSupplier clock;
    private final int[] batch = new int[BATCH];
    private volatile int slowLoads;
    private int allLoads;
    private long batchBeganMs;

    private volatile int widenedMs;
    private volatile long widenedUntilMs;

    LearnedWindow(LongSupplier clock) {
        this.clock = clock;
    }

    int ms() {
        return widenedUntilMs != 0 && clock.getAsLong() < widenedUntilMs ? widenedMs : ShieldRule.WITHIN_MS;
    }

    /** Records the time of a load. Returns whether the window may have changed since the last call. */
    boolean add(long loadMs, long nowMs) {
        boolean isSlow = 2 * loadMs > ShieldRule.WITHIN_MS;
        return (isSlow || slowLoads > 0 || hasLapsed(nowMs)) && update(isSlow, (int) loadMs, nowMs);
    }

    private boolean hasLapsed(long nowMs) {
        return widenedUntilMs != 0 && nowMs >= widenedUntilMs;
    }

    private synchronized boolean update(boolean isSlow, int loadMs, long nowMs) {
        long beforeMs = widenedUntilMs;
        int count = slowLoads;
        if (count == 0 || ++allLoads > 100 * BATCH || nowMs - batchBeganMs > MEMORY_MS) {
            count = 0;
            allLoads = 0;
            batchBeganMs = nowMs;
        }
        if (isSlow) {
            batch[count++] = loadMs;
        }
        if (count == BATCH) {
            Arrays.sort(batch);
            widenedMs = 2 * batch[BATCH / 2 - 1];
            widenedUntilMs = nowMs + MEMORY_MS;
        } else if (hasLapsed(nowMs)) {
            widenedUntilMs = 0;
        }
        slowLoads = count % BATCH;
        return widenedUntilMs != beforeMs;
    }
}
