package dev.torc.commands.feature.region;

import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.TagHistory;
import dev.torc.store.marks.Marks;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives out stamps: a hybrid logical clock. It follows the wall clock, but never gives a stamp twice, and never one
 * that is lower than what it has seen. Any thread.
 *
 * <p>Source: Kulkarni, Demirbas, Madappa, Avva, Leone, <i>Logical Physical Clocks</i>, OPODIS 2014.
 */
final class RegionClock {
    /** How far the clocks of regions may be apart. Stamps that are further in the future are refused. */
    static final long MOST_AHEAD_MS = Marks.MOST_AHEAD_MS;

    private final AtomicLong last = new AtomicLong();

    /**
     * Returns the stamp for a write.
     *
     * @param newest highest stamp that the key has so far
     */
    long next(long nowMs, int region, long newest) {
        long now = Stamp.of(nowMs, region);
        long tooFar = Stamp.of(nowMs + MOST_AHEAD_MS, 0);
        // If the wall clock was put back, others would refuse all stamps until it has caught up. So only those of this
        // key go on from where they were.
        long given = last.updateAndGet(before -> before >= tooFar ? now : Math.max(now, Stamp.after(before, region)));
        return Math.max(given, Stamp.after(newest, region));
    }

    /** Learns a stamp of another region, so that later writes here get higher ones. */
    void saw(long stamp) {
        last.accumulateAndGet(stamp, Math::max);
    }

    static boolean isTooFarAhead(long stamp, long nowMs) {
        return Stamp.ms(stamp) > nowMs + MOST_AHEAD_MS;
    }

    /** Returns whether the number of an invalidation lies too far in the future. A negative one does. */
    static boolean isNumberTooFarAhead(long number, long nowMs) {
        return TagHistory.timeMs(number) > nowMs + MOST_AHEAD_MS;
    }

    /** Returns the last stamp. */
    long last() {
        return last.get();
    }
}
