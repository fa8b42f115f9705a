package dev.torc.sync;

import java.util.concurrent.TimeUnit;

/** Limits the bytes of values that are copied in a second. The copies of all primaries share one limit. */
final class Pace {
    /** The longest sleep. A quiet time also saves up at most this much of the rate. */
    private static final long STEP_MS = 100;

    private final long bytesPerSecond;
    private long dueNanos = System.nanoTime();

    /** @param bytesPerSecond 0 for no limit */
    Pace(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /**
     * Counts bytes, and sleeps if they exceed the limit. A stop or a switch lifts the limit, since people wait then.
     */
    void count(long bytes, Progress progress) throws StoppedException {
        if (bytesPerSecond == 0) {
            return;
        }
        long due = reserve(bytes);
        while (!progress.isStopped() && !progress.isEnding()) {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(due - System.nanoTime());
            if (leftMs <= 0) {
                return;
            }
            pause(Math.min(leftMs, STEP_MS));
        }
    }

    private synchronized long reserve(long bytes) {
        long earliest = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(STEP_MS);
        dueNanos = earliest + Math.max(0, dueNanos - earliest) + (long) (bytes * 1e9 / bytesPerSecond);
        return dueNanos;
    }

    static void pause(long millis) throws StoppedException {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
    }
}
