package dev.torc.commands.feature.stats;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * One event loop's latencies by command and phase, in nanoseconds with Redis's precision: from 1 ns to 1 s, two
 * significant digits. Longer times count as 1 s. A command's first use creates its histogram of {@value #BYTES_EACH}
 * bytes; after that nothing is allocated. Only the loop records.
 */
@SuppressWarnings("EnumOrdinal") // the arrays are never stored
public final class CommandTimings {
    /** The phases of a command. */
    public enum Phase {
        /** From the moment when its loop woke up for input until its batch began. */
        QUEUEING,
        /** Locking, looking up and replying. Short commands of a batch share its time. */
        EXECUTION,
        /**
         * From the end of its batch until its reply was given to the kernel. Measured for one batch in
         * {@value #FLUSH_SAMPLING}.
         */
        FLUSH
    }

    /** One batch in so many has its flush timed, because reading the clock costs a tenth of a small request. */
    public static final int FLUSH_SAMPLING = 16;

    static final int BYTES_EACH = 25_000;

    /** The longest time; longer ones count as this. */
    public static final long MAX_NS = 1_000_000_000;

    private static final int DIGITS = 2;
    private static final int PHASES = Phase.values().length;

    private final AtomicReferenceArray<@Nullable Histogram> histograms;

    /** @param indexLimit greater than every command's index */
    public CommandTimings(int indexLimit) {
        this.histograms = new AtomicReferenceArray<>(indexLimit * PHASES);
    }

    /** Creates an empty histogram, to which those of loops can be added. */
    public static Histogram emptyHistogram() {
        return new Histogram(1, MAX_NS, DIGITS);
    }

    /** Records that {@code count} commands took {@code ns} each. */
    public void record(Phase phase, int command, long ns, long count) {
        int at = command * PHASES + phase.ordinal();
        Histogram histogram = histograms.getPlain(at);
        if (histogram == null) {
            histogram = emptyHistogram();
            histograms.set(at, histogram);
        }
        histogram.recordValueWithCount(Math.clamp(ns, 1, MAX_NS), count);
    }

    public boolean has(Phase phase, int command) {
        return histograms.get(command * PHASES + phase.ordinal()) != null;
    }

    /** Adds what this loop has recorded. From any thread; a record made meanwhile may be missing. */
    public void addTo(Histogram sum, Phase phase, int command) {
        Histogram histogram = histograms.get(command * PHASES + phase.ordinal());
        if (histogram != null) {
            sum.add(histogram);
        }
    }

    /** Forgets all times (CONFIG RESETSTAT). */
    public void reset() {
        for (int i = 0; i < histograms.length(); i++) {
            histograms.set(i, null);
        }
    }
}
