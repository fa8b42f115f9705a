package dev.torc.commands.feature.stats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Measurements of the event loops' background work, and counts of rare events. Thread-safe. */
public final class Activity {
    private static final StateKey<ServerState, Activity> KEY = new StateKey<>(server -> new Activity());

    /** Rare events that INFO counts. */
    public enum Event {
        /** A client was closed because of {@code client-query-buffer-limit}. */
        QUERY_BUFFER_LIMIT,
        /** A client was closed because of {@code client-output-buffer-limit}. */
        OUTPUT_BUFFER_LIMIT,
        SCRIPT_EVICTED
    }

    private final Map<Event, Long> events = new ConcurrentHashMap<>();
    private final Rates rates = new Rates();
    private final LongAdder expiryNs = new LongAdder();
    private final LongAdder expirySlicesFull = new LongAdder();
    private final LongAdder compactionMoves = new LongAdder();
    private final AtomicLong peakUsed = new AtomicLong();

    public static Activity of(ServerState server) {
        return server.states().get(KEY);
    }

    public void count(Event event) {
        events.merge(event, 1L, Long::sum);
    }

    public long times(Event event) {
        return events.getOrDefault(event, 0L);
    }

    public Rates rates() {
        return rates;
    }

    /**
     * Records a slice of expiry.
     *
     * @param full whether it ended although more keys had expired
     */
    public void expirySlice(long ns, boolean full) {
        expiryNs.add(ns);
        if (full) {
            expirySlicesFull.increment();
        }
    }

    public long expiryNs() {
        return expiryNs.sum();
    }

    public long expirySlicesFull() {
        return expirySlicesFull.sum();
    }

    /** Records how many chunks a slice of compaction has moved. */
    public void compactionSlice(int moves) {
        compactionMoves.add(moves);
    }

    public long compactionMoves() {
        return compactionMoves.sum();
    }

    /**
     * Returns the most bytes that data has used.
     *
     * @param used the bytes that it uses now
     */
    public long peakUsedBytes(long used) {
        long peak = peakUsed.get();
        return used <= peak ? peak : peakUsed.accumulateAndGet(used, Math::max);
    }

    /** Resets all but the peak, as Redis does (CONFIG RESETSTAT). */
    public void reset() {
        rates.reset();
        events.clear();
        expiryNs.reset();
        expirySlicesFull.reset();
        compactionMoves.reset();
    }
}
