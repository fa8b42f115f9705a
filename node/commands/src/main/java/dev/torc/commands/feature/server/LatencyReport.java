package dev.torc.commands.feature.server;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.stats.CommandLogs;
import dev.torc.commands.feature.stats.LatencyMonitor;
import dev.torc.commands.feature.stats.LatencyMonitor.Event;
import dev.torc.commands.feature.stats.LatencyMonitor.Sample;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** LATENCY DOCTOR: explains slow events and gives advice. */
final class LatencyReport {
    private static final String SLOW_COMMANDS =
            "A slow command blocks the other clients of its event loop. SLOWLOG GET lists the slow"
                    + " ones. Use SCAN instead of KEYS, and split values of many megabytes.";
    private static final String SLOW_LOG =
            "The slow log misses some of these commands. This lets it record them: CONFIG SET slowlog-log-slower-than ";
    private static final String PROCESSOR =
            "Normally fast work took long, so the server was short of CPU. Check for other busy"
                    + " programs, swapping, or an overloaded VM host. redis-cli --intrinsic-latency 60"
                    + " measures the machine alone. Log garbage collection pauses with TORC_JAVA_OPTS=-Xlog:gc.";
    private static final String EVICTION =
            "Writing a large value to a full cache evicts many small ones, and its client waits for"
                    + " that. Raise maxmemory, or store smaller values.";

    private LatencyReport() {}

    static String write(ServerState server) {
        LatencyMonitor monitor = LatencyMonitor.of(server);
        List<Event> events = monitor.events();
        if (events.isEmpty()) {
            return monitor.isOn()
                    ? "Nothing took " + monitor.thresholdMs() + " ms or longer.\n"
                    : "Nothing is recorded. Turn it on, here for all that takes 100 ms or longer: CONFIG SET "
                            + "latency-monitor-threshold 100\n";
        }
        StringBuilder out = new StringBuilder("What took long:\n\n");
        Set<String> advice = new LinkedHashSet<>();
        for (Event event : events) {
            describe(event, out);
            advise(server, event, advice);
        }
        out.append("\nWhat helps:\n\n");
        advice.forEach(text -> out.append("- ").append(text).append('\n'));
        return out.toString();
    }

    private static void describe(Event event, StringBuilder out) {
        List<Sample> samples = event.samples();
        long sumMs = samples.stream().mapToLong(Sample::ms).sum();
        out.append("- ").append(event.name()).append(": in ").append(samples.size());
        out.append(samples.size() == 1 ? " second, " : " seconds, ").append(sumMs / samples.size());
        out.append(" ms on average, ").append(event.maxMs()).append(" ms at worst\n");
    }

    private static void advise(ServerState server, Event event, Set<String> advice) {
        switch (event.name()) {
            case LatencyMonitor.COMMAND -> {
                advice.add(SLOW_COMMANDS);
                long thresholdUs = LatencyMonitor.of(server).thresholdMs() * 1000;
                if (!CommandLogs.of(server).slow().takes(thresholdUs)) {
                    advice.add(SLOW_LOG + thresholdUs);
                }
            }
            case LatencyMonitor.EVICTION_CYCLE -> advice.add(EVICTION);
            default -> advice.add(PROCESSOR);
        }
    }
}
