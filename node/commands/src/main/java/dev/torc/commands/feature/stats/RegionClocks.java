package dev.torc.commands.feature.stats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.settings.RegionSettings;
import dev.torc.store.marks.Marks;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How old this server's knowledge of each source of changes may be, and other regions' knowledge of this one. A source
 * is another region, or has a name of the form {@code KIND:NAME}. Times are Unix milliseconds of the source. Any
 * thread.
 *
 * <p>What was heard lies in the {@link SourceMarks}. Relays of format level 2 write no marks: they tell times by REGION
 * CLOCK, which are kept here, in memory.
 */
public final class RegionClocks {
    /** By how much clocks of one region's machines may differ. */
    public static final long SKEW_MS = 100;

    private static final Pattern SOURCE = Pattern.compile("([a-z]{1,16}:)?[a-z0-9][a-z0-9-]{0,62}");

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

        /** An older relay and a newer one may each read some of the partitions. */
        synchronized long heardMs(Marks marks) {
            long first = heardMs.length == 0 ? 0 : Long.MAX_VALUE;
            for (int partition = 0; partition < heardMs.length; partition++) {
                long markedMs = heardMs.length == marks.partitions()
                        ? marks.of(partition).timeMs()
                        : 0;
                first = Math.min(first, Math.max(heardMs[partition], markedMs));
            }
            return Math.max(first, marks.heardMs());
        }
    }

    private final RegionSettings settings;
    private final SourceMarks marks;
    private final ServerState server;
    private final long startMs;
    private final Map<String, Clock> clocks = new ConcurrentHashMap<>();

    private RegionClocks(ServerState server) {
        this.settings = server.settings().regions;
        this.marks = SourceMarks.of(server);
        this.server = server;
        this.startMs = server.process().startedMs();
    }

    public static RegionClocks of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the names of all other regions, as the settings have them. */
    public List<String> others() {
        String own = settings.region.value();
        Set<String> all = own.isEmpty() ? Set.of() : settings.regions.value().keySet();
        return all.stream().filter(name -> !name.equals(own)).toList();
    }

    /** Whether a text has the form of a source's name. */
    public static boolean isSource(String name) {
        return SOURCE.matcher(name).matches();
    }

    /** Whether a text names a source that is no region. No setting lists these. */
    public static boolean isOutside(String name) {
        return name.contains(":") && isSource(name);
    }

    /** Returns the sources that are no regions and of which this server has marks. */
    public List<String> outside() {
        return marks.all().keySet().stream().filter(RegionClocks::isOutside).toList();
    }

    /** Forgets the times that REGION CLOCK has told of a region, because its marks went back. */
    public void forget(String region) {
        clocks.remove(region);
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

    /** Returns the time before which everything that a source wrote is here; 0 if that is not known yet. */
    public long heardMs(String source) {
        if (marks.all().containsKey(Marks.RESTORE)
                || marks.areOfNewerSlots() && server.replication().primary() != null) {
            return 0;
        }
        Marks marked = marks.all().getOrDefault(source, Marks.NONE);
        Clock told = clocks.get(source);
        return told == null ? marked.heardMs() : told.heardMs(marked);
    }

    /** Returns the time before which everything that other regions wrote is here. */
    public long heardOfAllMs() {
        return others().stream().mapToLong(this::heardMs).min().orElse(Long.MAX_VALUE);
    }

    /**
     * Returns for how long changes of a source may have been missing here. If nothing was heard of it, that is since
     * this server's start.
     */
    public long behindMs(String source, long nowMs) {
        return ageMs(heardMs(source), nowMs);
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
