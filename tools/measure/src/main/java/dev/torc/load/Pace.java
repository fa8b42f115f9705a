package dev.torc.load;

import java.util.SplittableRandom;

/**
 * The times at which requests are sent.
 *
 * @param ratePerSecond requests of all threads in a second. 0 is a closed loop, in which a connection sends its next
 *     batch when the last is answered. At a rate, latency counts from when a request was due, even if every connection
 *     was busy then. So a stall of the server counts for all requests that became due meanwhile, not only for the one
 *     that was sent (coordinated omission)
 * @param poisson whether requests at a rate arrive at random and independently, instead of evenly spaced
 */
record Pace(double ratePerSecond, boolean poisson) {
    static final Pace CLOSED_LOOP = new Pace(0, false);

    boolean closedLoop() {
        return ratePerSecond == 0;
    }

    /** Returns the schedule of one of {@code threads} threads, which take turns. */
    Schedule schedule(long startNanos, int thread, int threads, SplittableRandom random) {
        double gapNanos = 1e9 * threads / ratePerSecond;
        return new Schedule(startNanos + gapNanos * thread / threads, gapNanos, poisson ? random : null);
    }
}
