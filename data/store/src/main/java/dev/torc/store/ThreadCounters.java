package dev.torc.store;

/**
 * A few counters that one lock guards, with a cache line for each thread. So the line does not travel from core to core
 * when all event loops use one key. Unlike a {@code LongAdder} they need no atomic instruction. Threads whose numbers
 * collide share a line, which costs only time.
 */
final class ThreadCounters {
    private static final int STRIPES = 16;

    /** Longs from one stripe to the next: two cache lines, because arrays are not aligned to them. */
    private static final int STRIDE = 16;

    /** The first stride is empty, because each access reads the array's length beside it. */
    private final long[] counts = new long[(1 + STRIPES) * STRIDE];

    /** @param counter from 0 to 7 */
    void add(int counter, long amount) {
        int stripe = (int) Thread.currentThread().threadId() & STRIPES - 1;
        counts[(1 + stripe) * STRIDE + counter] += amount;
    }

    /** Returns a counter's value. Without the lock it may be slightly out of date. */
    long sum(int counter) {
        long sum = 0;
        for (int at = STRIDE + counter; at < counts.length; at += STRIDE) {
            sum += counts[at];
        }
        return sum;
    }

    void reset(int counter) {
        for (int at = STRIDE + counter; at < counts.length; at += STRIDE) {
            counts[at] = 0;
        }
    }
}
