package dev.torc.store;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives out memcached's unique numbers ("cas"). They grow with the clock, and beyond those of all entries that came
 * from a file or another server. They stay below 2^53, because some clients keep them as floating-point numbers. Any
 * thread may use the object.
 */
public final class UniqueNumbers {
    private final ClockSkewLimit skewLimit;

    /** The numbers count microseconds. */
    private final AtomicLong last = new AtomicLong();

    UniqueNumbers(ClockSkewLimit skewLimit) {
        this.skewLimit = skewLimit;
    }

    public long next(long nowMs) {
        return last.updateAndGet(before -> Math.max(before + 1, nowMs * 1000));
    }

    /** Returns whether a number may have been given out, because it is not above all so far. */
    public boolean wasGivenOut(long unique, long nowMs) {
        return Long.compareUnsigned(unique, Math.max(last.get(), nowMs * 1000)) <= 0;
    }

    /**
     * Learns the number of an entry. A number that a client has chosen beyond the {@link ClockSkewLimit} is ignored.
     */
    void saw(long unique) {
        if (unique > last.getPlain() && !skewLimit.isExceededBy(unique / 1000)) {
            last.accumulateAndGet(unique, Math::max);
        }
    }
}
