package dev.torc.commands.feature.shield;

import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * When this server took each slot over from another process: by a failover, a slot move or a restart. Loads that began
 * there are not counted here. So for a rule's time afterwards, {@link OutdatedLoads} decide too. Thread-safe.
 */
public final class Takeovers {
    /** The first moment of the shield's clock. */
    private static final long START_MS = 1;

    private final LongSupplier clock;

    /** The time of each home slot that came by a move, or 0. It is replaced as a whole. */
    private volatile long[] timesMs = {};

    /** The time at which all slots came at once, or 0. */
    private volatile long allMs;

    private volatile long latestMs;

    Takeovers(LongSupplier clock) {
        this.clock = clock;
    }

    /** Called when another server answers no more reads of these slots, and before this one takes their writes. */
    public synchronized void add(SlotSet slots) {
        long atMs = clock.getAsLong();
        long[] next = timesMs.length == 0 ? new long[Slots.COUNT] : timesMs.clone();
        slots.forEachRange((first, last) -> Arrays.fill(next, first, last + 1, atMs));
        timesMs = next;
        latestMs = Math.max(latestMs, atMs);
    }

    /** Like {@link #add} for all slots. Clients wait for this in a failover, so it walks no slots. */
    public void addAll() {
        addAll(clock.getAsLong());
    }

    /** Called if this process has loaded the data of an earlier one. */
    public void addRestart() {
        addAll(START_MS);
    }

    private synchronized void addAll(long atMs) {
        allMs = Math.max(allMs, atMs);
        latestMs = Math.max(latestMs, atMs);
    }

    /** Returns whether any slot was taken over at a time or later. */
    boolean anySince(long ms) {
        return latestMs >= Math.max(ms, START_MS);
    }

    /** Returns when a home slot was taken over, or 0. */
    public long timeMs(int slot) {
        long[] times = timesMs;
        return Math.max(allMs, times.length == 0 ? 0 : times[slot]);
    }
}
