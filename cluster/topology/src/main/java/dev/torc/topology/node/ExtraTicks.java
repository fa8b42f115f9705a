package dev.torc.topology.node;

/**
 * Adds ticks while clients wait for a change of primaries. They catch what no event announces, such as a reply that has
 * left. The pauses between them grow with the time waited, so a change that is stuck for seconds costs less than a
 * hundred.
 */
final class ExtraTicks {
    private static final long PAUSE_MIN_NANOS = 3_000_000;
    private static final int WAITED_BY_PAUSE = 8;

    private final Timer timer;
    private final Runnable tick;
    private boolean isDue;

    ExtraTicks(Timer timer, Runnable tick) {
        this.timer = timer;
        this.tick = tick;
    }

    /** Asks for one more tick. Returns false if one is due already. */
    boolean tickSoon(long waitedNanos) {
        if (isDue) {
            return false;
        }
        isDue = true;
        timer.after(Math.max(PAUSE_MIN_NANOS, waitedNanos / WAITED_BY_PAUSE), this::run);
        return true;
    }

    private void run() {
        isDue = false;
        tick.run();
    }
}
