package dev.torc.store;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Numbers the invalidations. A number is a Unix time in milliseconds, followed by a count. Thread-safe. */
final class InvalidationCounter {
    static final int COUNT_BITS = 16;

    /** How far another server's clock may be behind. */
    static final long SKEW_MS = 5_000;

    private final AtomicLong last = new AtomicLong();

    /** Null while nobody asks for the age of invalidations. */
    volatile @Nullable InvalidationTimes times;

    long last() {
        return last.get();
    }

    /** Makes sure that later numbers are above this one. */
    void raise(long number) {
        if (number > last.get()) {
            last.accumulateAndGet(number, Math::max);
        }
    }

    /**
     * Takes the number of an invalidation from a primary or a journal. It counts as recent unless it is clearly old.
     */
    void repeat(long number, long nowMs) {
        if (times instanceof InvalidationTimes wanted && number >>> COUNT_BITS >= nowMs - wanted.spanMs() - SKEW_MS) {
            wanted.add(Math.min(last.get(), number - 1));
        }
        raise(number);
    }

    /** Returns a new number for this time. No two calls get the same. */
    long draw(long nowMs) {
        if (times instanceof InvalidationTimes wanted) {
            wanted.add(last.get());
        }

        return last.accumulateAndGet(nowMs << COUNT_BITS, (before, least) -> Math.max(before + 1, least));
    }
}
