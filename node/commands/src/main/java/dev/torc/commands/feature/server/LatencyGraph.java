package dev.torc.commands.feature.server;

import dev.torc.commands.feature.stats.LatencyMonitor.Event;
import dev.torc.commands.feature.stats.LatencyMonitor.Sample;
import java.util.List;

/** LATENCY GRAPH: draws an event's samples as bars, oldest first, with their ages below. */
final class LatencyGraph {
    private static final int COLUMNS = 80;
    private static final String BARS = "▁▂▃▄▅▆▇█";
    private static final int MINUTE = 60;
    private static final int HOUR = 60 * MINUTE;
    private static final int DAY = 24 * HOUR;

    private LatencyGraph() {}

    static String draw(Event event, long nowSeconds) {
        List<Sample> samples = event.samples();
        long highest = samples.stream().mapToLong(Sample::ms).max().orElse(0);
        StringBuilder out = new StringBuilder(event.name());
        out.append(": the highest bar is ").append(highest).append(" ms, the worst since the last reset ");
        out.append(event.maxMs()).append(" ms\n");
        for (int first = 0; first < samples.size(); first += COLUMNS) {
            List<Sample> row = samples.subList(first, Math.min(first + COLUMNS, samples.size()));
            out.append('\n');
            row.forEach(sample -> out.append(bar(sample.ms(), highest)));
            out.append("\nfrom ").append(age(row.getFirst(), nowSeconds));
            out.append(" to ").append(age(row.getLast(), nowSeconds)).append(" ago\n");
        }
        return out.toString();
    }

    private static char bar(long ms, long highest) {
        return BARS.charAt((int) (ms * (BARS.length() - 1) / Math.max(1, highest)));
    }

    private static String age(Sample sample, long nowSeconds) {
        long seconds = nowSeconds - sample.unixSeconds();
        if (seconds < MINUTE) {
            return seconds + " s";
        }
        if (seconds < HOUR) {
            return seconds / MINUTE + " min";
        }
        return seconds < DAY ? seconds / HOUR + " h" : seconds / DAY + " days";
    }
}
