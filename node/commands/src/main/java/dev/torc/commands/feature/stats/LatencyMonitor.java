package dev.torc.commands.feature.stats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Events of LATENCY. For each kind of work it keeps the worst latency of each second in which it took at least
 * {@code latency-monitor-threshold} milliseconds, for the last {@value #SAMPLES_MAX} such seconds. Thread-safe;
 * checking whether it is on is one volatile read.
 */
public final class LatencyMonitor {
    private static final StateKey<ServerState, LatencyMonitor> KEY = new StateKey<>(server -> new LatencyMonitor());

    /** Commands without the flag "fast". */
    public static final String COMMAND = "command";

    public static final String FAST_COMMAND = "fast-command";

    /** One slice of freeing expired keys. */
    public static final String EXPIRE_CYCLE = "expire-cycle";

    /** Evicting entries to make room for one command. */
    public static final String EVICTION_CYCLE = "eviction-cycle";

    /** One slice of compaction. */
    public static final String COMPACTION_CYCLE = "active-defrag-cycle";

    private static final int SAMPLES_MAX = 160;

    /** The worst latency of one second. */
    public record Sample(long unixSeconds, long ms) {}

    /**
     * An event with its samples.
     *
     * @param samples oldest first, never empty
     * @param maxMs the worst since it was reset
     */
    public record Event(String name, List<Sample> samples, long maxMs) {
        public Sample latest() {
            return samples.getLast();
        }
    }

    /** The samples of one event. The oldest are dropped first. */
    private static final class Series {
        private final ArrayList<Sample> samples = new ArrayList<>();
        private long maxMs;

        void add(long unixSeconds, long ms) {
            maxMs = Math.max(maxMs, ms);
            Sample latest = samples.isEmpty() ? null : samples.getLast();
            if (latest != null && latest.unixSeconds == unixSeconds) {
                if (ms > latest.ms) {
                    samples.set(samples.size() - 1, new Sample(unixSeconds, ms));
                }
                return;
            }
            if (samples.size() == SAMPLES_MAX) {
                samples.removeFirst();
            }
            samples.add(new Sample(unixSeconds, ms));
        }
    }

    private final Map<String, Series> events = new LinkedHashMap<>();
    private volatile long thresholdMs;

    public static LatencyMonitor of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Sets {@code latency-monitor-threshold}; 0 records nothing. */
    public void thresholdMs(long ms) {
        thresholdMs = ms;
    }

    public long thresholdMs() {
        return thresholdMs;
    }

    public boolean isOn() {
        return thresholdMs != 0;
    }

    /** Records a latency if it reaches the threshold. */
    public void offer(String event, long elapsedNs, long nowMs) {
        long threshold = thresholdMs;
        long ms = elapsedNs / 1_000_000;
        if (threshold != 0 && ms >= threshold) {
            synchronized (this) {
                events.computeIfAbsent(event, e -> new Series()).add(nowMs / 1000, ms);
            }
        }
    }

    /** Returns all events that were recorded. */
    public synchronized List<Event> events() {
        List<Event> all = new ArrayList<>(events.size());
        events.forEach((name, series) -> all.add(new Event(name, List.copyOf(series.samples), series.maxMs)));
        return all;
    }

    /** Returns an event, or null if nothing was recorded for it. */
    public synchronized @Nullable Event event(String name) {
        Series series = events.get(name);
        return series == null ? null : new Event(name, List.copyOf(series.samples), series.maxMs);
    }

    /** Forgets an event. Returns false if there was none. */
    public synchronized boolean reset(String name) {
        return events.remove(name) != null;
    }

    /** Forgets all events. Returns how many there were. */
    public synchronized int resetAll() {
        int count = events.size();
        events.clear();
        return count;
    }
}
