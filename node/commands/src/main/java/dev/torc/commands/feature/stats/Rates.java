package dev.torc.commands.feature.stats;

import java.util.Arrays;

/**
 * INFO's instantaneous_ fields: averages of the last {@value #SAMPLES} samples, one each tenth of a second, as in
 * Redis. One thread samples; any thread reads.
 */
public final class Rates {
    private static final int SAMPLES = 16;
    private static final long PERIOD_NS = 100_000_000;

    /** Counters that are sampled. */
    public enum Metric {
        COMMANDS(0),
        INPUT_BYTES(1),
        OUTPUT_BYTES(2);

        private final int place;

        Metric(int place) {
            this.place = place;
        }
    }

    private static final int METRICS = Metric.values().length;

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
    public synchronized void sample(long nowNs, long commands, long inputBytes, long outputBytes) {
        double seconds = (nowNs - lastNs) / 1e9;
        add(Metric.COMMANDS, commands, seconds);
        add(Metric.INPUT_BYTES, inputBytes, seconds);
        add(Metric.OUTPUT_BYTES, outputBytes, seconds);
        next = (next + 1) % SAMPLES;
        lastNs = nowNs;
        started = true;
    }

    private void add(Metric metric, long count, double seconds) {
        int m = metric.place;
        if (started && seconds > 0) {
            perSecond[m][next] = (count - last[m]) / seconds;
        }
        last[m] = count;
    }

    /** Returns the rate a second over the last one and a half seconds. */
    public synchronized double perSecond(Metric metric) {
        double sum = 0;
        for (double sample : perSecond[metric.place]) {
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
