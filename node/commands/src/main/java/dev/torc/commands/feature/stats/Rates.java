package dev.torc.commands.feature.stats;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * INFO's instantaneous_ fields: averages of the last {@value #SAMPLES} samples, one each tenth of a second, as in
 * Redis. One thread samples; any thread reads.
 */
@SuppressWarnings("EnumOrdinal") // the arrays are never stored
public final class Rates {
    private static final int SAMPLES = 16;
    private static final long PERIOD_NS = 100_000_000;

    /** Counters that are sampled. */
    public enum Metric {
        COMMANDS(CommandStats::callsSoFar),
        /** Counted by {@link LoopStats}, because no loop of this server runs them. */
        REPLICA_READS(_ -> 0),
        INPUT_BYTES(loop -> loop.traffic().inputBytes()),
        OUTPUT_BYTES(loop -> loop.traffic().outputBytes()),
        TURNS(loop -> loop.traffic().turns()),
        BUSY_NS(loop -> loop.traffic().busyNs());

        @SuppressWarnings("ImmutableEnumChecker") // the functions keep no state
        private final ToLongFunction<CommandStats> counter;

        Metric(ToLongFunction<CommandStats> counter) {
            this.counter = counter;
        }

        /** Returns the sum of the loops' counters. */
        long sum(List<CommandStats> loops) {
            long sum = 0;
            for (int i = 0; i < loops.size(); i++) {
                sum += counter.applyAsLong(loops.get(i));
            }
            return sum;
        }
    }

    private static final Metric[] ALL = Metric.values();
    private static final int METRICS = ALL.length;

    private final double[][] perSecond = new double[METRICS][SAMPLES];
    private final long[] last = new long[METRICS];
    private int next;
    private long lastNs;
    private boolean started;

    /** Whether the next sample is due. */
    public synchronized boolean isDue(long nowNs) {
        return !started || nowNs - lastNs >= PERIOD_NS;
    }

    /** Takes a sample of counters, which only grow. */
    public synchronized void sample(long nowNs, ToLongFunction<Metric> counters) {
        double seconds = (nowNs - lastNs) / 1e9;
        for (Metric metric : ALL) {
            add(metric, counters.applyAsLong(metric), seconds);
        }
        next = (next + 1) % SAMPLES;
        lastNs = nowNs;
        started = true;
    }

    private void add(Metric metric, long count, double seconds) {
        int m = metric.ordinal();
        if (started && seconds > 0) {
            perSecond[m][next] = (count - last[m]) / seconds;
        }
        last[m] = count;
    }

    /** Returns the rate a second over the last one and a half seconds. */
    public synchronized double perSecond(Metric metric) {
        double sum = 0;
        for (double sample : perSecond[metric.ordinal()]) {
            sum += sample;
        }
        return sum / SAMPLES;
    }

    /** Forgets all samples (CONFIG RESETSTAT). */
    public synchronized void reset() {
        for (double[] samples : perSecond) {
            Arrays.fill(samples, 0);
        }
    }
}
