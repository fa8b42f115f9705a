package dev.torc.acceptance.differential;

import java.util.function.LongSupplier;

/**
 * Measures how far apart two servers may have run the same command. Both run it between the start and the end of its
 * step. A server reads its clock once for each turn of its loop, and that turn may have begun in the step before.
 */
final class Lag {
    /** A server and this class each round their times down twice. */
    private static final long ROUNDING_MS = 4;

    private final LongSupplier clockMs;
    private long lastStepMs;
    private long thisStepMs;
    private long longestMs;

    Lag(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /** Forgets the steps of the run before. */
    void beginRun() {
        thisStepMs = clockMs.getAsLong();
        lastStepMs = thisStepMs;
        longestMs = 0;
    }

    void beginStep() {
        long nowMs = clockMs.getAsLong();
        longestMs = Math.max(longestMs, nowMs - lastStepMs);
        lastStepMs = thisStepMs;
        thisStepMs = nowMs;
    }

    /** Leaves out a time in which neither server had a command. */
    void skip(long ms) {
        lastStepMs += ms;
        thisStepMs += ms;
    }

    /** Returns the most by which the servers' clocks may have differed for any command of this run so far. */
    long ms() {
        return Math.max(longestMs, clockMs.getAsLong() - lastStepMs) + ROUNDING_MS;
    }
}
