package dev.torc.retry;

/** Exponential backoff: a delay that doubles up to a limit. The caller chooses the unit. Not thread-safe. */
public final class Backoff {
    private final long first;
    private final long max;
    private long current;

    public Backoff(long first, long max) {
        this.first = first;
        this.max = max;
        this.current = first;
    }

    public long current() {
        return current;
    }

    /** Doubles the delay, and returns the new one. */
    public long increase() {
        current = Math.min(2 * current, max);
        return current;
    }

    /** Goes back to the first delay, and returns it. */
    public long reset() {
        current = first;
        return current;
    }
}
