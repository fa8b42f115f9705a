package dev.torc.load;

import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The times at which one thread's requests are due, on the clock of {@link System#nanoTime()}. */
final class Schedule {
    private final double originNanos;
    private final double gapNanos;
    private final @Nullable SplittableRandom random;

    /** Time of the next request since the origin. A double is exact to a nanosecond for a hundred days. */
    private double offsetNanos;

    Schedule(double originNanos, double gapNanos, @Nullable SplittableRandom random) {
        this.originNanos = originNanos;
        this.gapNanos = gapNanos;
        this.random = random;
    }

    /** Returns when the next request is due. */
    long dueNanos() {
        return (long) (originNanos + offsetNanos);
    }

    /** Returns when the next request is due, and moves on to the one after it. */
    long take() {
        long due = dueNanos();
        offsetNanos += random == null ? gapNanos : -Math.log(1 - random.nextDouble()) * gapNanos;
        return due;
    }

    /** Returns about how many requests become due until {@code nanos}. */
    long countUntil(long nanos) {
        return Math.max(0, (long) Math.ceil((nanos - dueNanos()) / gapNanos));
    }
}
