package dev.torc.store;

import java.util.concurrent.atomic.AtomicLong;

/** Numbers the invalidations. A number is a Unix time in milliseconds, followed by a count. Thread-safe. */
final class InvalidationCounter {
    static final int COUNT_BITS = 16;

    private final AtomicLong last = new AtomicLong();

    long last() {
        return last.get();
    }

    /** Makes sure that later numbers are above this one. */
    void raise(long number) {
        if (number > last.get()) {
            last.accumulateAndGet(number, Math::max);
        }
    }

    /** Returns a new number for this time. No two calls get the same. */
    long draw(long nowMs) {
        return last.accumulateAndGet(nowMs << COUNT_BITS, (before, least) -> Math.max(before + 1, least));
    }
}
