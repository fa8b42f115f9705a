package dev.torc.retry;

/**
 * Paces a thread that polls for work: ten times per second while the state that it watches changes, and once per second
 * after that state has been unchanged for a second. Not thread-safe.
 */
public final class IdlePace {
    public static final long BUSY_MS = 100;
    public static final long IDLE_MS = 1_000;

    private long lastState;
    private long unchangedMs;

    /** @param state any number that changes when there may soon be work, such as a count of writes */
    public long nextPauseMs(long state) {
        if (state != lastState) {
            lastState = state;
            reset();
        }
        if (unchangedMs >= IDLE_MS) {
            return IDLE_MS;
        }
        unchangedMs += BUSY_MS;
        return BUSY_MS;
    }

    /** Returns to the quick pace, because of an event that the state does not show. */
    public void reset() {
        unchangedMs = 0;
    }
}
