package dev.torc.commands.feature.shield;

import dev.torc.settings.ShieldRule;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * The window of a rule without options. Slow loads widen it to twice their median for a minute, if a whole batch of
 * them occurs within a minute, and they make up 1% of the loads in this minute and the last. Thread-safe; a fast load
 * takes no lock.
 */
final class LearnedWindow {
    private static final int BATCH = 8;
    private static final long MEMORY_MS = 60_000;

    private final LongSupplier clock;
    private final int[] batch = new int[BATCH];
    private int batchSize;
    private long batchBeganMs;

    /** Counts 99 for each slow load of this minute and -1 for each other, so it is negative below 1%. */
    private final LongAdder balance = new LongAdder();

    private long lastBalance;
    private volatile long minute;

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
        if (nowMs / MEMORY_MS > minute) {
            beginMinute(nowMs / MEMORY_MS);
        }
        balance.add(isSlow ? 99 : -1);
        return isSlow ? addSlow((int) loadMs, nowMs) : hasLapsed(nowMs) && shrink(nowMs);
    }

    private synchronized void beginMinute(long next) {
        if (next > minute) {
            long sum = balance.sumThenReset();
            lastBalance = next == minute + 1 ? sum : 0;
            minute = next;
        }
    }

    private boolean hasLapsed(long nowMs) {
        return widenedUntilMs != 0 && nowMs >= widenedUntilMs;
    }

    private synchronized boolean shrink(long nowMs) {
        widenedUntilMs = hasLapsed(nowMs) ? 0 : widenedUntilMs;
        return widenedUntilMs == 0;
    }

    private synchronized boolean addSlow(int loadMs, long nowMs) {
        if (batchSize % BATCH == 0 || nowMs - batchBeganMs > MEMORY_MS) {
            batchSize = 0;
            batchBeganMs = nowMs;
        }
        batch[batchSize++] = loadMs;
        if (batchSize < BATCH || lastBalance + balance.sum() < 0) {
            return false;
        }
        Arrays.sort(batch);
        widenedMs = 2 * batch[BATCH / 2 - 1];
        widenedUntilMs = nowMs + MEMORY_MS;
        return true;
    }
}
