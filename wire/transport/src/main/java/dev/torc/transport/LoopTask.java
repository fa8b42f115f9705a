package dev.torc.transport;

/** Housekeeping that runs between the turns of one loop, in slices too short to delay clients. */
@FunctionalInterface
public interface LoopTask {
    /**
     * Runs one slice.
     *
     * @param nowNs {@link System#nanoTime()} as of this turn
     * @return the nanoseconds from {@code nowNs} after which to call again; 0 for the next turn, before which the loop
     *     does not sleep. The call may be late by the length of a turn, and by a millisecond if the transport cannot
     *     sleep more precisely
     */
    long run(long nowNs);

    /**
     * Returns how many nanoseconds late the next call may be if the loop sleeps all the time until then. Asked after
     * each {@link #run}. Any other turn of the loop ends the rest. A transport need not rest.
     */
    default long restNs() {
        return 0;
    }
}
