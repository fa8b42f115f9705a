package dev.torc.store.prefixes;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Counts a server's hits, misses, evictions and expirations by prefix, from a random sample of these events. Any
 * thread.
 *
 * <p>Each figure has its own sampling rate, so rare misses stay exact among frequent hits. The rate follows a debt,
 * which each sample raises and time pays off. The first {@value #EXACT_SAMPLES} events are all counted, and then the
 * rate halves with every {@value #SAMPLES_PER_HALVING} samples. That keeps the standard error for a prefix with 5% of
 * the events at about 2%, while a busy server settles at one sample in {@value #MS_PER_SAMPLE} milliseconds.
 *
 * <p>The exact totals are known, so {@link #addTo} divides their growth among the prefixes that were sampled since the
 * last call. The counters therefore add up to the totals, and stand still for an idle prefix.
 */
public final class PrefixCounters {
    private static final int EXACT_SAMPLES = 32_768;
    private static final int SAMPLES_PER_HALVING = 16_384;
    private static final int MAX_HALVINGS = 10;
    private static final int MAX_DEBT = EXACT_SAMPLES + MAX_HALVINGS * SAMPLES_PER_HALVING - 1;
    private static final long MS_PER_SAMPLE = 4;

    /** The ints of a cache line. */
    private static final int PADDING = 16;

    /**
     * For each figure, the number of events per sample, minus 1. All cores read it, so it is padded and seldom written.
     * A stale value is harmless, because a sample has the weight that it was drawn with.
     */
    private final int[] masks = new int[2 * PADDING + Figure.COUNTERS.size()];

    private final long[] debts = new long[Figure.COUNTERS.size()];
    private final long[] paidPeriods = new long[Figure.COUNTERS.size()];
    private final PrefixTable table;
    private final LongSupplier clockMs;
    private long resets;

    public PrefixCounters(int databases, long seed, LongSupplier clockMs) {
        this.table = new PrefixTable(databases, seed);
        this.clockMs = clockMs;
    }

    /**
     * Returns how many events this one stands for, or 0 if it is not sampled. Writes nothing.
     *
     * @param serial differs from event to event. It is hashed, so that periodic traffic cannot bias the sample
     */
    public int weight(Figure figure, long serial) {
        int mask = masks[PADDING + figure.ordinal()];
        long hash = serial * 0x9E3779B97F4A7C15L;
        hash = (hash ^ hash >>> 32) * 0xD6E8FEB86659FD93L;
        return (hash >>> 48 & mask) == 0 ? mask + 1 : 0;
    }

    /** @param weight the result of {@link #weight}, or its negation to take an event back */
    public synchronized void add(Figure figure, int db, long key, int keyLength, int weight) {
        table.add(figure, db, key, keyLength, weight);
        int at = figure.ordinal();
        long period = clockMs.getAsLong() / MS_PER_SAMPLE;
        long paid = Math.clamp(period - paidPeriods[at], 0, MAX_DEBT);
        paidPeriods[at] = period;
        debts[at] = Math.clamp(debts[at] - paid + 1, 0, MAX_DEBT);
        long halvings = Math.max(0, (debts[at] - EXACT_SAMPLES + SAMPLES_PER_HALVING) / SAMPLES_PER_HALVING);
        int mask = (1 << halvings) - 1;
        if (masks[PADDING + at] != mask) {
            masks[PADDING + at] = mask;
        }
    }

    /** @param exactTotals returns the server's count of a figure's events, without taking a lock */
    public void addTo(PrefixTotals totals, ToLongFunction<Figure> exactTotals) {
        totals.addAll(read(exactTotals), _ -> 1);
    }

    private synchronized PrefixTotals read(ToLongFunction<Figure> exactTotals) {
        List<PrefixTable.Row> rows = table.rows();
        Figure.COUNTERS.forEach(figure -> settle(rows, figure.ordinal(), exactTotals.applyAsLong(figure)));
        PrefixTotals read = new PrefixTotals();
        for (PrefixTable.Row row : rows) {
            PrefixTotals.Sums sums = null;
            for (Figure figure : Figure.COUNTERS) {
                if (row.counts[figure.ordinal()] > 0) {
                    sums = (sums == null ? read.of(row.prefix()).saw(row.keyBits, 0) : sums)
                            .add(figure, (double) row.counts[figure.ordinal()]);
                }
            }
        }
        return read;
    }

    /** Divides the events that no row has yet among the rows with samples. */
    private static void settle(List<PrefixTable.Row> rows, int figure, long exactTotal) {
        long events = exactTotal;
        long weight = 0;
        for (PrefixTable.Row row : rows) {
            events -= row.counts[figure];
            weight += Math.max(0, row.sampled[figure]);
        }
        for (PrefixTable.Row row : rows) {
            if (row.sampled[figure] > 0 && events > 0) {
                long share = Math.round((double) events * row.sampled[figure] / weight);
                row.counts[figure] += share;
                events -= share;
                weight -= row.sampled[figure];
            }
            row.sampled[figure] = 0;
        }
    }

    /** Clears the counters, and counts exactly again. */
    public synchronized void reset() {
        table.clear();
        Arrays.fill(debts, 0);
        Arrays.fill(masks, 0);
        resets++;
    }

    /** Returns how often {@link #reset} was called. */
    public synchronized long resets() {
        return resets;
    }
}
