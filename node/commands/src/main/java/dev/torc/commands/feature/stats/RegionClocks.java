package dev.torc.commands.feature.stats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.settings.RegionSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * How old this region's knowledge of each other region may be, and theirs of this one. Relays tell it, some times a
 * second. Times are Unix milliseconds of the region that wrote. Any thread.
 */
public final class RegionClocks {
    /** The most partitions of a region's events. */
    public static final int PARTITIONS_MAX = 10_000;

    private static final StateKey<ServerState, RegionClocks> KEY = new StateKey<>(RegionClocks::new);

    /** What is known of another region. */
    private static final class Clock {
        private long[] heardMs = {};
        private long confirmedMs;

        synchronized void confirmed(long timeMs) {
            confirmedMs = Math.max(confirmedMs, timeMs);
        }

        synchronized void heard(int partitions, int partition, long timeMs) {
            if (heardMs.length != partitions) {
                heardMs = new long[partitions];
            }
            heardMs[partition] = Math.max(heardMs[partition], timeMs);
        }

        synchronized long confirmedMs() {
            return confirmedMs;
        }

        synchronized long heardMs() {
            return Arrays.stream(heardMs).min().orElse(0);
        }
    }

    private final RegionSettings settings;
    private final long startMs;
    private final Map<String, Clock> clocks = new ConcurrentHashMap<>();

    private RegionClocks(ServerState server) {
        this.settings = server.settings().regions;
        this.startMs = server.process().startedMs();
    }

    public static RegionClocks of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the names of all other regions, as the settings have them. */
    public List<String> others() {
        String own = settings.region.value();
        List<String> others = new ArrayList<>();
        if (!own.isEmpty()) {
            settings.regions.value().keySet().stream()
                    .filter(name -> !name.equals(own))
                    .forEach(others::add);
        }
        return others;
    }

    private Clock clock(String region) {
        return clocks.computeIfAbsent(region, _ -> new Clock());
    }

    /** Notes that this server has everything that a region wrote before a time to one partition of its slots. */
    public void heard(String region, int partitions, int partition, long timeMs) {
        clock(region).heard(partitions, partition, timeMs);
    }

    /** Notes that a region has everything that this one wrote before a time. */
    public void confirmed(String region, long timeMs) {
        clock(region).confirmed(timeMs);
    }

    /** Returns the time before which everything that a region wrote is here; 0 if that is not known yet. */
    public long heardMs(String region) {
        return clock(region).heardMs();
    }

    /**
     * Returns for how long changes of a region may have been missing here. If nothing was heard of it, that is since
     * this server's start.
     */
    public long behindMs(String region, long nowMs) {
        return ageMs(heardMs(region), nowMs);
    }

    /** Returns for how long a region may have lacked changes that were made here. */
    public long unconfirmedMs(String region, long nowMs) {
        return ageMs(clock(region).confirmedMs(), nowMs);
    }

    private long ageMs(long timeMs, long nowMs) {
        return Math.max(0, nowMs - (timeMs == 0 ? startMs : timeMs));
    }

    /** Returns a region that may lack something which was written here before a time, or null. */
    public @Nullable String lacking(long timeMs) {
        for (String region : others()) {
            if (clock(region).confirmedMs() < timeMs) {
                return region;
            }
        }
        return null;
    }
}
