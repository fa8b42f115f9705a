package dev.torc.load.report;

import dev.torc.terminal.Json;
import dev.torc.terminal.TextTable;
import java.util.Locale;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Records latencies in nanoseconds, exact to three digits from a microsecond to a hundred seconds. */
public final class Latency {
    private static final long LEAST_NANOS = 1_000;
    private static final long MOST_NANOS = 100_000_000_000L;

    private final Histogram histogram = new Histogram(LEAST_NANOS, MOST_NANOS, 3);

    /** Records a latency. Values out of range count as the nearest end of the range. */
    public void record(long nanos) {
        histogram.recordValue(Math.clamp(nanos, 0, MOST_NANOS));
    }

    public void add(Latency other) {
        histogram.add(other.histogram);
    }

    public long count() {
        return histogram.getTotalCount();
    }

    /** Creates a table with these first columns, and then those of {@link #cells}, all in milliseconds. */
    public static TextTable table(String... first) {
        return TextTable.ofNumbers(join(first, "p50 ms", "p90", "p99", "p99.9", "p99.99", "max"));
    }

    /** Returns a row of a {@link #table}: its first cells, and then the percentiles and the maximum. */
    public String[] cells(String... first) {
        return join(first, cell(50), cell(90), cell(99), cell(99.9), cell(99.99), cell(100));
    }

    private static String[] join(String[] first, String... more) {
        return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
    }

    /** Returns the mean, the percentiles and the maximum in microseconds. */
    public Json json() {
        Json json = new Json();
        json.put("mean_us", count() == 0 ? 0 : histogram.getMean() / 1e3);
        json.put("p50_us", micros(50)).put("p90_us", micros(90)).put("p99_us", micros(99));
        return json.put("p99.9_us", micros(99.9))
                .put("p99.99_us", micros(99.99))
                .put("max_us", micros(100));
    }

    /** Returns a percentile in milliseconds. */
    public double millis(double percentile) {
        return micros(percentile) / 1e3;
    }

    private double micros(double percentile) {
        return histogram.getValueAtPercentile(percentile) / 1e3;
    }

    private String cell(double percentile) {
        return count() == 0 ? "-" : String.format(Locale.ROOT, "%.3f", millis(percentile));
    }
}
