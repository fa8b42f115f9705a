package dev.torc.store.tags;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Numbers the invalidations. A number is a Unix time in milliseconds, followed by a count. Thread-safe. */
public final class InvalidationCounter {
    public static final int COUNT_BITS = 16;

    /** How far another server's clock may be behind. */
    public static final long SKEW_MS = 5_000;

    private final AtomicLong last = new AtomicLong();

    private volatile @Nullable InvalidationTimes times;

    public long last() {
        return last.get();
    }

    /** Returns null while nobody asks for the age of invalidations. */
    public @Nullable InvalidationTimes times() {
        return times;
    }

    /** Keeps the times of the invalidations of the last {@code ms}, or none for 0. */
    public void keepTimes(long ms, LongSupplier clockMs) {
        InvalidationTimes kept =
                ms == 0 ? null : Objects.requireNonNullElseGet(times, () -> new InvalidationTimes(clockMs));
        if (kept != null) {
            kept.span(ms);
        }
        times = kept;
    }

    /** Makes sure that later numbers are above this one. */
    public void raise(long number) {
        if (number > last.get()) {
            last.accumulateAndGet(number, Math::max);
        }
    }

    /**
     * Takes the number of an invalidation from a primary or a journal. It counts as recent unless it is clearly old.
     */
    public void repeat(long number, long nowMs) {
        if (times instanceof InvalidationTimes wanted && number >>> COUNT_BITS >= nowMs - wanted.spanMs() - SKEW_MS) {
            wanted.add(Math.min(last.get(), number - 1));
        }
        raise(number);
    }

    /** Returns a new number for this time. No two calls get the same. */
    public long draw(long nowMs) {
        if (times instanceof InvalidationTimes wanted) {
            wanted.add(last.get());
        }

        return last.accumulateAndGet(nowMs << COUNT_BITS, (before, least) -> Math.max(before + 1, least));
    }
}
