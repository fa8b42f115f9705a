package dev.torc.search.schema;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The time limit of one search. Every loop whose length depends on the data spends from it. One thread at a time. */
public final class Deadline {
    /** How much work is done between two looks at the clock. */
    private static final int STEPS_AT_ONCE = 4_096;

    private final LongSupplier nanoTime;
    private final long limitMs;
    private long endNs;
    private long graceNs;
    private long steps;
    private @Nullable LongConsumer observer;

    /** Begins the time now. */
    public Deadline(LongSupplier nanoTime, long limitMs) {
        this(nanoTime, limitMs, 0);
    }

    /** @param spentNs how much of the time has passed already */
    public Deadline(LongSupplier nanoTime, long limitMs, long spentNs) {
        this.nanoTime = nanoTime;
        this.limitMs = limitMs;
        this.endNs = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(limitMs) - spentNs;
    }

    /** Returns a limit that is never reached. */
    public static Deadline never() {
        return new Deadline(() -> 0, Integer.MAX_VALUE);
    }

    /** Sets a time that the search gets beyond its limit, in place of any earlier one. */
    public void grace(long ns) {
        endNs += ns - graceNs;
        graceNs = ns;
    }

    /** Returns the time that is left, which is negative when it is over. */
    public long leftNs() {
        return endNs - nanoTime.getAsLong();
    }

    /**
     * Counts work, in steps of about 10 nanoseconds, and looks at the clock now and then.
     *
     * @throws SearchException if the time is over
     */
    public void spend(int work) {
        steps += work;
        if (steps >= STEPS_AT_ONCE) {
            steps = 0;
            check();
        }
    }

    /** Throws {@link #over} if the time is over. */
    public void check() {
        long nowNs = nanoTime.getAsLong();
        if (endNs - nowNs < 0) {
            throw over();
        }
        if (observer != null) {
            observer.accept(nowNs);
        }
    }

    /** Sets who is told the time at each {@link #check}. It must not wait, because a partition may be locked. */
    public void observe(@Nullable LongConsumer next) {
        observer = next;
    }

    /** Returns the error of a search that has taken too long. It begins like Redis's. */
    public SearchException over() {
        return new SearchException(
                "Timeout limit was reached: " + limitMs + " ms (narrow the query, or raise TIMEOUT or search-timeout)");
    }
}
