package dev.torc.store.tags;

import java.util.function.LongSupplier;

/**
 * Maps the numbers of recent invalidations to a monotonic clock. The time within a number cannot serve for that: after
 * the wall clock was ahead once, numbers stay ahead.
 *
 * <p>Time is divided into steps, and a ring has an entry for each step with an invalidation. All results err towards
 * "more recent". Thread-safe; readers take no lock.
 */
public final class InvalidationTimes {
    private static final int ENTRIES = 4_096;

    /** Readers use only the newer half of the ring, so that no writer overtakes them. */
    private static final int READABLE = ENTRIES / 2;

    private final LongSupplier clockMs;

    /** The last millisecond of each step. */
    private final long[] endsMs = new long[ENTRIES];

    /** A number below those of all invalidations in each step. */
    private final long[] floors = new long[ENTRIES];

    private volatile long count;
    private volatile long spanMs;

    InvalidationTimes(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /** Sets how far back the ring must reach. */
    void span(long ms) {
        spanMs = ms;
    }

    public long spanMs() {
        return spanMs;
    }

    /** Called before an invalidation with a number above {@code floor} takes effect. */
    void add(long floor) {
        long nowMs = clockMs.getAsLong();
        if (!covers(floor, nowMs)) {
            append(floor, nowMs);
        }
    }

    private boolean covers(long floor, long nowMs) {
        int last = indexOf(count - 1);
        return count > 0 && nowMs <= endsMs[last] && floor >= floors[last];
    }

    private synchronized void append(long floor, long nowMs) {
        int last = indexOf(count - 1);
        if (count > 0 && nowMs <= endsMs[last]) {
            floors[last] = Math.min(floors[last], floor);
        } else {
            endsMs[indexOf(count)] = nowMs + spanMs / READABLE;
            floors[indexOf(count)] = floor;
            count = count + 1;
        }
    }

    /**
     * Returns a number below those of all invalidations of the last {@code ms}, or Long.MAX_VALUE if there was none.
     */
    public long floorOfLast(long ms) {
        long end = count;
        long first = firstAtLeast(endsMs, clockMs.getAsLong() - ms, end);
        return first == end ? Long.MAX_VALUE : floors[indexOf(first)];
    }

    /** Returns how many milliseconds ago the invalidation with this number happened, or Long.MAX_VALUE if long ago. */
    public long ageMs(long number) {
        long end = count;
        long step = firstAtLeast(floors, number, end) - 1;
        return step < Math.max(0, end - READABLE)
                ? Long.MAX_VALUE
                : Math.max(0, clockMs.getAsLong() - endsMs[indexOf(step)]);
    }

    private static long firstAtLeast(long[] ascending, long value, long end) {
        long low = Math.max(0, end - READABLE);
        long high = end;
        while (low < high) {
            long middle = (low + high) / 2;
            if (ascending[indexOf(middle)] < value) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static int indexOf(long position) {
        return (int) position & ENTRIES - 1;
    }
}
